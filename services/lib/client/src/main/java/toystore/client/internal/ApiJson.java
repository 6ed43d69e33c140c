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
 * Writes the JSON of requests and reads the JSON of answers. It works with any version of Jackson
 * 3, because the framework of the program that uses the client chooses the version. The reading
 * methods turn Jackson's unchecked exceptions into an {@link IOException}.
 */
public final class ApiJson {
  private static final ObjectMapper MAPPER =
      JsonMapper.builder()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .annotationIntrospector(new Fields())
          .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
          .disable(EnumFeature.READ_ENUMS_USING_TO_STRING, EnumFeature.WRITE_ENUMS_USING_TO_STRING)
          // Write surrogates as JSON escapes, so that an unpaired surrogate reaches the store
          // unchanged and the store rejects it.
          .disable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
          // Read amounts of money without losing digits.
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          // A newer release of the store may add fields.
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          // The store omits an optional number that is 0, and an optional flag that is false.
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

  /** Returns the fields that {@link #write} would write, as a mutable tree. */
  public static ObjectNode fields(Object value) {
    return MAPPER.valueToTree(value);
  }

  /** Converts a JSON object from an answer to the given type. */
  public static <T> T read(JsonNode node, Class<T> type) throws IOException {
    if (!node.isObject()) {
      throw new IOException("the answer has no " + type.getSimpleName());
    }
    try {
      // Avoid treeToValue. Its signature differs in Jackson 3.0, so this compiled class could not
      // call it with that version.
      return MAPPER.readerFor(type).readValue(node);
    } catch (JacksonException e) {
      throw new IOException("the answer has no valid " + type.getSimpleName(), e);
    }
  }

  /** Converts a JSON array of objects from an answer to a list of the given type. */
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
    /**
     * Makes every field required unless it is annotated as optional. An answer with fewer fields,
     * such as the short view of a product, then causes an error instead of being taken for the full
     * view.
     */
    @Override
    public Boolean hasRequiredMarker(MapperConfig<?> config, AnnotatedMember member) {
      return !member.hasAnnotation(Added.class) && !member.hasAnnotation(JsonInclude.class);
    }
  }
}
