package toystore.client.internal;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import toystore.protocol.api.Added;

/**
 * Writes requests and reads answers, with whichever Jackson 3 the shop's framework has chosen. The
 * methods that read turn Jackson's unchecked exceptions into an {@link IOException}.
 */
public final class ApiJson {
  private static final ObjectMapper MAPPER =
      JsonMapper.builder()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .annotationIntrospector(new Fields())
          .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
          .disable(EnumFeature.READ_ENUMS_USING_TO_STRING, EnumFeature.WRITE_ENUMS_USING_TO_STRING)
          // Half of a surrogate pair reaches the store as an escape, and the store refuses it.
          .disable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
          // An amount keeps all its digits.
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          // A newer store may add fields.
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          // An answer leaves out an optional number that is 0, and an optional flag that is false.
          .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .build();

  private ApiJson() {}

  public static byte[] write(Object value) {
    return MAPPER.writeValueAsBytes(value);
  }

  public static JsonNode tree(byte[] json) throws IOException {
    try {
      return MAPPER.readTree(json);
    } catch (JacksonException e) {
      throw new IOException("the content is not valid JSON", e);
    }
  }

  /** The fields that {@link #write} would write. */
  public static ObjectNode fields(Object value) {
    return MAPPER.valueToTree(value);
  }

  /** Reads an object of an answer. */
  public static <T> T read(JsonNode node, Class<T> type) throws IOException {
    if (!node.isObject()) {
      throw new IOException("the answer has no " + type.getSimpleName());
    }
    try {
      // Jackson 3.0 has another signature of treeToValue, so compiled code cannot call it there.
      return MAPPER.readerFor(type).readValue(node);
    } catch (JacksonException e) {
      throw new IOException("the answer has no valid " + type.getSimpleName(), e);
    }
  }

  /** Reads a list of objects of an answer. */
  public static <T> List<T> list(JsonNode node, Class<T> type) throws IOException {
    if (!node.isArray()) {
      throw new IOException("the answer has no list");
    }
    List<T> items = new ArrayList<>();
    for (JsonNode item : node) {
      items.add(read(item, type));
    }
    return items;
  }

  private static final class Fields extends JacksonAnnotationIntrospector {
    /** A missing field is an error, so that a short view never passes for a whole one. */
    @Override
    public Boolean hasRequiredMarker(MapperConfig<?> config, AnnotatedMember member) {
      return !member.hasAnnotation(Added.class) && !member.hasAnnotation(JsonInclude.class);
    }
  }
}
