package toystore.tests.system.releases;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import java.util.Locale;
import java.util.Set;
import toystore.protocol.codec.Json;

/** Describes JSON as facts for {@link ReleaseFiles}. A fact begins with the path of a field. */
final class JsonFacts {
  private JsonFacts() {}

  /** Adds the value of each field. */
  static void values(String path, JsonNode node, Set<String> facts) {
    if (node.isValueNode()) {
      facts.add(path + " = " + node);
    }
    node.forEachEntry((name, value) -> values(path + "." + name, value, facts));
    for (int i = 0; node.has(i); i++) {
      values(path + "[" + i + "]", node.get(i), facts);
    }
  }

  /** Adds each field of a value, and the type of each field that is not null. */
  static void fields(String path, JsonNode node, Set<String> facts) {
    facts.add(path);
    if (node.isArray()) {
      node.forEach(element -> fields(path + "[]", element, facts));
    } else if (node.isObject()) {
      node.forEachEntry((name, value) -> fields(path + "." + name, value, facts));
    } else if (!node.isNull()) {
      facts.add(path + ": " + node.getNodeType().name().toLowerCase(Locale.ROOT));
    }
  }

  /** Adds each field that Jackson writes for a class, with its type or its possible words. */
  static void declaredFields(String path, JavaType type, Set<String> facts) {
    if (type.isContainerType()) {
      declaredFields(path + (type.isMapLikeType() ? ".*" : "[]"), type.getContentType(), facts);
    } else if (type.isEnumType()) {
      for (Object constant : type.getRawClass().getEnumConstants()) {
        facts.add(path + " = " + Json.mapper().valueToTree(constant));
      }
    } else if (type.isRecordType()) {
      for (BeanPropertyDefinition field :
          Json.mapper().getSerializationConfig().introspect(type).findProperties()) {
        if (field.couldSerialize()) {
          declaredFields(path + "." + field.getName(), field.getPrimaryType(), facts);
        }
      }
    } else {
      String name = type.getRawClass().getSimpleName().toLowerCase(Locale.ROOT);
      facts.add(
          path
              + ": "
              + switch (name) {
                case "int", "long" -> "integer";
                case "double", "bigdecimal" -> "number";
                default -> name;
              });
    }
  }
}
