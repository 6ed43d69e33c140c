package toystore.client.internal;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Added;

/** Writes requests and reads answers, with whichever Jackson since 2.14 the shop has. */
public final class ApiJson {
  private static final ObjectMapper MAPPER =
      JsonMapper.builder()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .annotationIntrospector(new Fields())
          // An amount keeps all its digits, also the zeros at its end.
          .nodeFactory(new JsonNodeFactory(true))
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          // A newer store may add fields.
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  private ApiJson() {}

  public static byte[] write(Object value) {
    try {
      return MAPPER.writeValueAsBytes(value);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static JsonNode tree(byte[] json) throws IOException {
    return MAPPER.readTree(json);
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
    return MAPPER.treeToValue(node, type);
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
    public Boolean hasRequiredMarker(AnnotatedMember member) {
      return !member.hasAnnotation(Added.class) && !member.hasAnnotation(JsonInclude.class);
    }

    /** Jackson 2.14 applies no naming strategy to the constructor of a record. */
    @Override
    public @Nullable PropertyName findNameForDeserialization(Annotated member) {
      PropertyName declared = super.findNameForDeserialization(member);
      if (declared == null
          && member instanceof AnnotatedParameter parameter
          && parameter.getMember() instanceof Constructor<?> constructor
          && constructor.getDeclaringClass().isRecord()) {
        String name = constructor.getParameters()[parameter.getIndex()].getName();
        String snakeCase = name.replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT);
        return snakeCase.equals(name) ? null : PropertyName.construct(snakeCase);
      }
      return declared;
    }
  }
}
