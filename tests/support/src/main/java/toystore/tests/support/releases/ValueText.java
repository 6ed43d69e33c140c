package toystore.tests.support.releases;

import static java.util.stream.Collectors.joining;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts a value to the text that a {@link Recording} compares with the expected value. A record
 * is printed with the names and values of its fields, even of fields that its {@code toString}
 * omits.
 *
 * <p>Two kinds of fields are left out: fields that are null, and boolean fields that are false and
 * have the annotation {@code @Added}. That annotation marks fields that a later release has added
 * to a record. Because these fields are left out, the expected text of a value from an old release
 * stays the same when its record gets a new optional field.
 */
final class ValueText {
  /**
   * The names of additional methods whose results are printed like fields, if a record has these
   * methods. Printing the results makes the tests check that later releases compute the same
   * results. {@code key()} returns the digest by which the store recognises a repeated request, and
   * {@code text()} returns the code on a ticket.
   */
  private static final List<String> COMPUTED = List.of("key", "text");

  private ValueText() {}

  static String of(@Nullable Object value) {
    return switch (value) {
      case Record record -> fields(record);
      case List<?> list -> list.stream().map(ValueText::of).collect(joining(", ", "[", "]"));
      case String text -> "'" + text + "'";
      case null, default -> String.valueOf(value);
    };
  }

  private static String fields(Record record) {
    Class<?> type = record.getClass();
    Set<Method> methods = new LinkedHashSet<>();
    Stream.of(type.getRecordComponents()).map(RecordComponent::getAccessor).forEach(methods::add);
    for (String name : COMPUTED) {
      Stream.of(type.getMethods())
          .filter(method -> method.getName().equals(name) && method.getParameterCount() == 0)
          .forEach(methods::add);
    }
    StringJoiner text = new StringJoiner(", ", type.getSimpleName() + "(", ")");
    for (Method method : methods) {
      Object field = call(method, record);
      if (field != null && !(field.equals(false) && isAddedFlag(method))) {
        text.add(method.getName() + "=" + of(field));
      }
    }
    return text.toString();
  }

  /**
   * Returns whether a field is a boolean with the annotation {@code @Added}.
   *
   * <p>This method compares the annotation's name instead of importing the annotation from the
   * store's protocol module. The tests of the Raft engines use this test-support module, so an
   * import would make them depend on the store's protocol.
   */
  private static boolean isAddedFlag(Method accessor) {
    return accessor.getReturnType() == boolean.class
        && Stream.of(accessor.getAnnotations())
            .anyMatch(annotation -> annotation.annotationType().getSimpleName().equals("Added"));
  }

  private static @Nullable Object call(Method method, Record record) {
    try {
      method.setAccessible(true);
      return method.invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
