package toystore.tests.system;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The fields that a JSON object must have; it may have others. A null value stands for an absent
 * field, a set for an array in any order, and any other object but a number for its text.
 */
public record Expected(Map<String, @Nullable Object> fields) {
  /** Takes alternating names and values. */
  public static Expected of(@Nullable Object... fields) {
    return new Expected(Map.of()).and(fields);
  }

  public static Expected refusal(String reason, @Nullable Object... fields) {
    return of("code", 409, "reason", reason).and(fields);
  }

  public Expected and(@Nullable Object... more) {
    Map<String, @Nullable Object> all = new LinkedHashMap<>(fields);
    for (int i = 0; i < more.length; i += 2) {
      all.put(String.valueOf(more[i]), more[i + 1]);
    }
    return new Expected(all);
  }

  public boolean matches(JsonNode actual) {
    return matches(actual, this);
  }

  private static boolean matches(JsonNode actual, @Nullable Object wanted) {
    return switch (wanted) {
      case null -> actual.isMissingNode();
      case Expected object ->
          object.fields.entrySet().stream()
              .allMatch(field -> matches(actual.path(field.getKey()), field.getValue()));
      case List<?> list ->
          actual.size() == list.size()
              && IntStream.range(0, list.size()).allMatch(i -> matches(actual.get(i), list.get(i)));
      case Set<?> set ->
          actual.size() == set.size()
              && set.stream().allMatch(one -> actual.valueStream().anyMatch(a -> matches(a, one)));
      case Number number ->
          actual.isNumber()
              && actual.decimalValue().compareTo(BigDecimal.valueOf(number.longValue())) == 0;
      default -> actual.asString().equals(wanted.toString());
    };
  }

  @Override
  public String toString() {
    return fields.toString();
  }
}
