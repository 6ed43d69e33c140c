package toystore.internal.call;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import java.lang.reflect.ParameterizedType;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.RecordShape;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.InputLimits;

/**
 * Writes the fields of a request into the URL of an HTTP call, and reads them again. If the path
 * has a placeholder for a field, as in {@code /orders/{number}}, the value replaces the
 * placeholder. Each other field becomes a query parameter, with its name in snake case.
 *
 * <p>A field is a string, a number, a UUID, a list of numbers, or a boolean. The query omits a
 * field that has its default value. The default is null, false or 0, unless {@link IfAbsent}
 * declares another number.
 */
public record Parameters<Q>(Class<Q> type) implements Call.RequestForm<Q> {
  String address(String path, Q request) {
    String address = path;
    for (RecordShape.Field field : RecordShape.of(type).fields()) {
      Object value = field.of(requireNonNull(request));
      String placeholder = "{" + field.column() + "}";
      if (path.contains(placeholder)) {
        address = address.replace(placeholder, ApiPaths.encode(text(value)));
      } else if (!Objects.equals(value, absent(field))) {
        address = ApiPaths.withParameter(address, field.column(), text(value));
      }
    }
    return address;
  }

  private static String text(@Nullable Object value) {
    return value instanceof List<?> list
        ? list.stream().map(String::valueOf).collect(joining(","))
        : String.valueOf(value);
  }

  /**
   * Reads a request from the parameters of a URL.
   *
   * @param parameters returns the decoded value of the parameter with a given name, or null if the
   *     URL has no such parameter
   * @throws ApiException with status 400 if a value is missing or invalid
   */
  public Q read(Function<String, @Nullable String> parameters) {
    RecordShape shape = RecordShape.of(type);
    @Nullable Object[] values = new Object[shape.fields().size()];
    for (int i = 0; i < values.length; i++) {
      RecordShape.Field field = shape.fields().get(i);
      String text = parameters.apply(field.column());

      values[i] = text == null ? absent(field) : value(field, text);
      if (values[i] == null && !field.nullable()) {
        throw ApiException.badRequest(field.column() + " is missing");
      }
    }
    return type.cast(shape.create(values));
  }

  private static @Nullable Object absent(RecordShape.Field field) {
    IfAbsent declared = field.accessor().getAnnotation(IfAbsent.class);
    long number = declared == null ? 0 : declared.value();
    return switch (field.type()) {
      case Class<?> c when c == long.class -> number;
      case Class<?> c when c == int.class -> (int) number;
      case Class<?> c when c == boolean.class -> false;
      default -> null;
    };
  }

  private static Object value(RecordShape.Field field, String text) {
    String name = field.column();
    return switch (field.type()) {
      case Class<?> c when c == String.class -> text;
      case Class<?> c when c == boolean.class -> true;
      case Class<?> c when c == UUID.class -> id(name, text);
      // The only negative number allowed is after=-1, which asks for a list from its first row on.
      case Class<?> c when c == long.class || c == Long.class ->
          name.equals("after") && text.equals("-1") ? -1L : InputLimits.number(name, text);
      case Class<?> c when c == int.class ->
          Math.clamp(InputLimits.number(name, text), 0, Integer.MAX_VALUE);
      case ParameterizedType _ ->
          Stream.of(text.split(",", -1)).map(each -> InputLimits.number(name, each)).toList();
      default -> throw new IllegalStateException(name + " cannot be a parameter");
    };
  }

  private static UUID id(String name, String text) {
    try {
      return UUID.fromString(text);
    } catch (IllegalArgumentException e) {
      throw new ApiException(400, name + " must be a UUID", e);
    }
  }
}
