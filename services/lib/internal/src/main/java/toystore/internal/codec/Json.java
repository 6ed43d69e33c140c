package toystore.internal.codec;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.io.IOException;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Executable;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.exc.InvalidNullException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedParameter;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads and writes the JSON of the public API, and of files and reports that people read. Reading
 * rejects missing, unknown, repeated and wrongly typed fields.
 */
public final class Json {
  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .disable(StreamReadFeature.AUTO_CLOSE_SOURCE)
          // Write an emoji as two escaped surrogates. Stored files have this form, and the same
          // record must always give the same bytes.
          .disable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
          .build();

  private static final JsonFactory TOKENS = new JsonFactory();

  private static final ObjectMapper MAPPER = StrictMapper.build(JsonMapper.builder(FACTORY));

  private static final ObjectReader RECORDS =
      StrictMapper.build(
              JsonMapper.builder(FACTORY.copy()).annotationIntrospector(new DeclaredNulls()))
          .reader()
          .with(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
          // fromJson checks for trailing content itself, so that it can give a specific error
          // message.
          .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          // Let Jackson wrap the exceptions that occur while it decodes a value. Only a wrapped
          // exception contains the path of the failing field.
          .with(DeserializationFeature.WRAP_EXCEPTIONS);

  private static final ObjectReader TREES =
      MAPPER.reader().with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

  private Json() {}

  /**
   * Returns the strict mapper. Wrap each read, and each write to a stream, in {@link JacksonCalls},
   * so that a failure becomes an {@link IOException}.
   */
  public static ObjectMapper mapper() {
    return MAPPER;
  }

  public static byte[] toJson(Object value) {
    return MAPPER.writeValueAsBytes(value);
  }

  /** Reads the tokens of a text one after the other. */
  @FunctionalInterface
  public interface TokenReader<T> {
    T read(JsonParser tokens) throws IOException;
  }

  /**
   * Passes a streaming parser for the bytes to {@code reader}, and returns its result. The parser
   * does not check for repeated fields.
   */
  public static <T> T scan(byte[] bytes, TokenReader<T> reader) throws IOException {
    try (JsonParser tokens = TOKENS.createParser(ObjectReadContext.empty(), bytes)) {
      return reader.read(tokens);
    } catch (JacksonException e) {
      throw JacksonCalls.checked(e);
    }
  }

  /**
   * Reads any JSON. Numbers keep all their digits, so that the price 12.50 does not become 12.5.
   */
  public static JsonNode tree(byte[] bytes) throws IOException {
    return JacksonCalls.get(() -> TREES.readTree(bytes));
  }

  /**
   * Reads a value of a type. Only fields that are declared {@link Nullable} may be null.
   *
   * @throws IOException if the bytes do not encode a value of this type. If a field is invalid, the
   *     message names the field and is suitable for users
   */
  public static <T> T fromJson(byte[] bytes, Class<T> type) throws IOException {
    ObjectReader reader = RECORDS.forType(type);
    try (JsonParser tokens = reader.createParser(bytes)) {
      T value = reader.readValue(tokens);
      if (value == null) {
        throw new IOException("the content must not be null");
      }
      if (tokens.nextToken() != null) {
        throw new IOException("unexpected content after the JSON value");
      }
      return value;
    } catch (JacksonException e) {
      String message = message(e);
      throw message == null ? JacksonCalls.checked(e) : new IOException(message, e);
    }
  }

  /**
   * Reads a part of a response. Unknown fields are ignored, because a newer store may add fields.
   */
  public static <T> T lenient(JsonNode node, Class<T> type) throws IOException {
    return JacksonCalls.get(() -> lenientReader(type).readValue(node));
  }

  /** Reads a whole response like {@link #lenient(JsonNode, Class)}. */
  public static <T> T lenient(byte[] bytes, Class<T> type) throws IOException {
    return JacksonCalls.get(() -> lenientReader(type).readValue(bytes));
  }

  private static ObjectReader lenientReader(Class<?> type) {
    return MAPPER.readerFor(type).without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
  }

  private static @Nullable String message(JacksonException e) {
    List<JacksonException.Reference> path = e.getPath();
    String field =
        path.stream()
            .map(JacksonException.Reference::getPropertyName)
            .filter(Objects::nonNull)
            .reduce("the content", (outer, name) -> "field '" + name + "'");
    return switch (e) {
      case UnrecognizedPropertyException _ -> "unknown " + field;
      case InvalidNullException _ -> field + " must not be null";
      case MismatchedInputException wrong when isMissing(wrong) -> field + " is missing";
      case InputCoercionException _ -> field + " is out of range";
      case MismatchedInputException wrong when wrong.getTargetType() != null -> {
        boolean element = !path.isEmpty() && path.getLast().getIndex() >= 0;
        yield (element ? "each element of " : "")
            + field
            + " must be "
            + kind(wrong.getTargetType());
      }
      default -> null;
    };
  }

  /**
   * Returns whether the exception reports a missing field. Jackson notices a missing field when the
   * parser reaches the closing brace of the object that should contain the field.
   *
   * <p>The parser can also be at a closing brace because the reported field is present, and its
   * value is an invalid object. In that case, the parser's current name is the name of the field,
   * and this method returns false.
   */
  private static boolean isMissing(MismatchedInputException e) {
    String field = e.getPath().isEmpty() ? null : e.getPath().getLast().getPropertyName();
    return field != null
        && e.getCurrentToken() == JsonToken.END_OBJECT
        && e.processor() instanceof JsonParser tokens
        && !field.equals(tokens.currentName());
  }

  private static String kind(Class<?> type) {
    if (type.isEnum()) {
      return "one of " + MAPPER.valueToTree(type.getEnumConstants());
    }
    return switch (type.getSimpleName()) {
      case "int", "long", "Integer", "Long" -> "a whole number";
      case "double", "Double", "BigDecimal" -> "a number";
      case "boolean", "Boolean" -> "true or false";
      case "String" -> "a string";
      case "List", "ArrayList" -> "a list";

      default -> type.isRecord() ? "an object" : "a valid " + type.getSimpleName();
    };
  }

  /**
   * Makes Jackson reject null as an element of a list, and for each constructor parameter that is
   * not {@link Nullable}.
   */
  public static final class DeclaredNulls extends JacksonAnnotationIntrospector {
    @Override
    public JsonSetter.Value findSetterInfo(MapperConfig<?> config, Annotated member) {
      if (member instanceof AnnotatedParameter parameter
          && parameter.getMember() instanceof Executable creator) {
        AnnotatedType type = creator.getAnnotatedParameterTypes()[parameter.getIndex()];
        return JsonSetter.Value.construct(
            type.isAnnotationPresent(Nullable.class) ? Nulls.SET : Nulls.FAIL, Nulls.FAIL);
      }
      return super.findSetterInfo(config, member);
    }
  }
}
