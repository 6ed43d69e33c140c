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
 * Prints records with the names of their fields, whatever their {@code toString} hides. A field
 * that is null is left out, like an added flag that is false, so a record keeps its text when it
 * gets an optional field.
 */
final class ValueText {
  /**
   * Methods whose results outlast a release, and are printed like fields: the digest by which the
   * store recognises a repeated request, and the code on a ticket.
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

  /** This module cannot import the annotation, because the engines' tests depend on it. */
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
