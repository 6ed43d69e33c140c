package toystore.internal.codec;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Added;

/** The fields of a record class, from which its encodings and its columns are derived. */
public final class RecordShape {
  private static final ClassValue<RecordShape> SHAPES =
      new ClassValue<>() {
        @Override
        protected RecordShape computeValue(Class<?> type) {
          return new RecordShape(type);
        }
      };

  /**
   * One component of the record.
   *
   * @param column the name in snake case, as it is used for SQL and CSV columns
   * @param nullable whether the encoded value can be null
   */
  public record Field(String column, Type type, boolean nullable, Method accessor) {
    /**
     * Returns the value to encode for this field of a record. Returns null for an {@link Added}
     * boolean that is false.
     */
    public @Nullable Object of(Object record) {
      try {
        Object value = accessor.invoke(record);
        return isAddedFlag() && value.equals(false) ? null : value;
      } catch (ReflectiveOperationException e) {
        throw unchecked(e);
      }
    }

    private boolean isAddedFlag() {
      return nullable && type == boolean.class;
    }
  }

  private final List<Field> fields;
  private final int required;
  private final Constructor<?> constructor;

  private RecordShape(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    fields = Stream.of(components).map(RecordShape::field).toList();
    required =
        (int) Stream.of(components).takeWhile(c -> !c.isAnnotationPresent(Added.class)).count();
    for (int i = required; i < components.length; i++) {
      if (!components[i].isAnnotationPresent(Added.class) || !fields.get(i).nullable()) {
        throw new IllegalStateException(
            components[i].getName() + " of " + type + " must be @Added and @Nullable");
      }
    }
    try {
      constructor =
          type.getDeclaredConstructor(
              Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
    } catch (NoSuchMethodException e) {
      throw unchecked(e);
    }
    constructor.setAccessible(true);
  }

  /** Returns the shape of a record class. The shape is computed once and then cached. */
  public static RecordShape of(Class<?> type) {
    return SHAPES.get(type);
  }

  private static Field field(RecordComponent component) {
    Method accessor = component.getAccessor();
    accessor.setAccessible(true);
    return new Field(
        component.getName().replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT),
        component.getGenericType(),
        component.getAnnotatedType().isAnnotationPresent(Nullable.class)
            || (component.getType() == boolean.class && component.isAnnotationPresent(Added.class)),
        accessor);
  }

  public List<Field> fields() {
    return fields;
  }

  /** Returns the number of fields before the first {@link Added} field. */
  public int required() {
    return required;
  }

  /**
   * Returns the number of fields to encode for a record: all fields except the trailing added
   * fields that are null.
   */
  int used(Object record) {
    int used = fields.size();
    while (used > required && fields.get(used - 1).of(record) == null) {
      used--;
    }
    return used;
  }

  /** Returns whether any {@link Added} field has a value, also in nested records and lists. */
  public static boolean usesAddedFields(@Nullable Object value) {
    if (value instanceof Record) {
      RecordShape shape = of(value.getClass());
      return shape.used(value) > shape.required
          || shape.fields.stream().anyMatch(field -> usesAddedFields(field.of(value)));
    }
    return value instanceof List<?> list && list.stream().anyMatch(RecordShape::usesAddedFields);
  }

  /**
   * Calls the canonical constructor with one value for each field. Rethrows any exception of the
   * constructor.
   */
  public Object create(@Nullable Object[] values) {
    for (int i = required; i < values.length; i++) {
      if (values[i] == null && fields.get(i).isAddedFlag()) {
        values[i] = false;
      }
    }
    try {
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw unchecked(e);
    }
  }

  private static RuntimeException unchecked(ReflectiveOperationException e) {
    if (e.getCause() instanceof Error error) {
      throw error;
    }
    return e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
  }
}
