package toystore.internal.codec;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Added;
import toystore.protocol.api.Coded;

/**
 * Encodes records as {@link CborRecord} describes. A field is an int, a long, a boolean, a string,
 * a UUID, a {@link Coded} enum, a record, a sealed interface of records, a {@link CborValue} with a
 * static method {@code read}, or a list of these. A value of a sealed interface is encoded as an
 * array of two elements: its {@link CborTag} and its record. Recursive record types are not
 * supported.
 */
public final class RecordCodec {
  /**
   * The first byte of the result of {@link #addedBytes}. In the input of a hash, it separates a
   * record's added fields from its older fields. It is unambiguous, because no UTF-8 text contains
   * this byte, and no CBOR value begins with it.
   */
  private static final byte BEFORE_ADDED = (byte) 0xff;

  private static final byte[] NOTHING = {};

  private static final ClassValue<RecordCodec> CODECS =
      new ClassValue<>() {
        @Override
        protected RecordCodec computeValue(Class<?> type) {
          return new RecordCodec(type);
        }
      };

  private static final ClassValue<Map<Integer, Class<?>>> KINDS =
      new ClassValue<>() {
        @Override
        protected Map<Integer, Class<?>> computeValue(Class<?> type) {
          return taggedKinds(type).collect(Collectors.toMap(kind -> (int) tag(kind), kind -> kind));
        }
      };

  private record ValueCodec(BiConsumer<CborWriter, Object> writer, CborDecoder<?> reader) {}

  private final Class<?> type;
  private final RecordShape shape;
  private final ValueCodec[] codecs;

  /**
   * The position of an obsolete boolean that the encoding still contains, although the record does
   * not declare it (see {@link RemovedFlag}). The value is the index of the field that follows the
   * boolean, or -1 if the record has no such boolean.
   */
  private final int removedFlag;

  private RecordCodec(Class<?> type) {
    this.type = type;
    this.shape = RecordShape.of(type);
    this.codecs =
        shape.fields().stream().map(field -> codec(field.type())).toArray(ValueCodec[]::new);
    RemovedFlag removed = type.getAnnotation(RemovedFlag.class);
    this.removedFlag = removed == null ? -1 : removed.before();
  }

  /** Writes a record without its tag. */
  public static void write(CborWriter out, Object record) {
    CODECS.get(record.getClass()).writeFrom(0, out, record);
  }

  /** Reads what {@link #write} wrote. */
  public static <T> T read(CborReader in, Class<T> type) throws IOException {
    return type.cast(CODECS.get(type).readFields(in));
  }

  /** Writes a value of a sealed interface. */
  public static void writeTagged(CborWriter out, Object record) {
    write(out.array(2).number(tag(record.getClass())), record);
  }

  /** Reads what {@link #writeTagged} wrote. */
  public static <T> T readTagged(CborReader in, Class<T> sealed) throws IOException {
    return in.array(
        2,
        elements -> {
          CborDecoder<T> decoder = decoder(sealed, in.intNumber());
          if (decoder == null) {
            throw in.failure("a known kind of " + sealed.getSimpleName());
          }
          return decoder.read(in);
        });
  }

  /** Returns the {@link CborTag} of a record class. */
  public static byte tag(Class<?> kind) {
    return requireNonNull(kind.getAnnotation(CborTag.class), () -> kind + " has no @CborTag")
        .value();
  }

  /**
   * Returns the record classes that implement a sealed interface, directly or through a sealed
   * subinterface. A record without a {@link CborTag} is left out, because it has another encoding.
   */
  static Stream<Class<?>> taggedKinds(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(RecordCodec::taggedKinds)
        : Stream.<Class<?>>of(type).filter(kind -> kind.isAnnotationPresent(CborTag.class));
  }

  /**
   * Returns the decoder for the record that implements a sealed interface and has this tag, or null
   * if no record has the tag.
   */
  public static <T> @Nullable CborDecoder<T> decoder(Class<T> sealed, int tag) {
    Class<?> kind = KINDS.get(sealed).get(tag);
    return kind == null ? null : in -> sealed.cast(read(in, kind));
  }

  /**
   * Returns the bytes that represent the {@link Added} fields of a record in the input of a hash.
   * The result is empty if all added fields are null. Otherwise it is the byte 0xff, followed by a
   * CBOR array of the added fields up to the last one that has a value.
   */
  public static byte[] addedBytes(Record record) {
    RecordCodec codec = CODECS.get(record.getClass());
    int required = codec.shape.required();
    return codec.shape.used(record) == required
        ? NOTHING
        : CborWriter.bytes(BEFORE_ADDED, out -> codec.writeFrom(required, out, record));
  }

  private void writeFrom(int first, CborWriter out, Object record) {
    int end = shape.used(record);
    out.array(end - first + (removedFlag >= first ? 1 : 0));
    for (int i = first; i < end; i++) {
      if (i == removedFlag) {
        out.flag(true);
      }
      RecordShape.Field field = shape.fields().get(i);
      Object value = field.of(record);
      if (value == null && field.nullable()) {
        out.nothing();
      } else {
        codecs[i].writer().accept(out, requireNonNull(value, field.column()));
      }
    }
  }

  private Object readFields(CborReader in) throws IOException {
    @Nullable Object[] values = new Object[codecs.length];
    boolean outer = in.lenient;
    in.lenient = outer || CborRecord.Lenient.class.isAssignableFrom(type);
    int size = in.size();
    int count = 0;
    for (; in.hasElement(size, count); count++) {
      if (count == removedFlag && (size < 0 || count + 1 < size) && in.skipTrue()) {
        // The obsolete boolean was just skipped. It is not a field, so subtract it from the array's
        // size. A negative size means an indefinite length, and stays negative.
        size--;
      }
      if (count < values.length) {
        boolean absent = shape.fields().get(count).nullable() && in.skipNull();
        values[count] = absent ? null : codecs[count].reader().read(in);
      } else if (in.lenient) {
        in.skip();
      } else if (!in.skipNull()) {
        throw in.failure(
            "the end of "
                + type.getSimpleName()
                + "; only a newer version of the store knows its field "
                + (count + 1));
      }
    }
    in.lenient = outer;
    if (count < shape.required()) {
      throw in.failure(shape.required() + " fields of " + type.getSimpleName());
    }
    try {
      return shape.create(values);
    } catch (RuntimeException e) {
      throw (IOException) in.failure("a valid " + type.getSimpleName()).initCause(e);
    }
  }

  /**
   * Returns a decoder that calls the method {@code static T read(CborReader)} of a type that
   * encodes itself.
   */
  private static CborDecoder<?> ownDecoder(Class<?> type) {
    try {
      return MethodHandleProxies.asInterfaceInstance(
          CborDecoder.class,
          MethodHandles.publicLookup()
              .findStatic(type, "read", MethodType.methodType(type, CborReader.class)));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(type + " encodes itself, but has no method read", e);
    }
  }

  private static ValueCodec codec(Type type) {
    if (type instanceof ParameterizedType list && list.getRawType().equals(List.class)) {
      ValueCodec element = codec(list.getActualTypeArguments()[0]);
      return new ValueCodec(
          (out, value) -> out.list((List<?>) value, element.writer()),
          in -> in.list(element.reader()));
    }
    if (!(type instanceof Class<?> c)) {
      throw noEncoding(type);
    }
    if (c == long.class || c == Long.class) {
      return new ValueCodec((out, value) -> out.number((Long) value), CborReader::number);
    } else if (c == int.class || c == Integer.class) {
      return new ValueCodec((out, value) -> out.number((Integer) value), CborReader::intNumber);
    } else if (c == boolean.class || c == Boolean.class) {
      return new ValueCodec((out, value) -> out.flag((Boolean) value), CborReader::flag);
    } else if (c == String.class) {
      return new ValueCodec((out, value) -> out.text((String) value), CborReader::text);
    } else if (c == UUID.class) {
      return new ValueCodec((out, value) -> out.id((UUID) value), CborReader::id);
    } else if (Coded.class.isAssignableFrom(c)) {
      return new ValueCodec(
          (out, value) -> out.number(((Coded) value).code()),
          in ->
              Coded.of(c, in.intNumber())
                  .orElseThrow(() -> in.failure("a known " + c.getSimpleName())));
    } else if (c.isSealed()) {
      return new ValueCodec(RecordCodec::writeTagged, in -> readTagged(in, c));
    } else if (CborValue.class.isAssignableFrom(c) && !CborRecord.class.isAssignableFrom(c)) {
      return new ValueCodec((out, value) -> ((CborValue) value).write(out), ownDecoder(c));
    } else if (c.isRecord()) {
      RecordCodec nested = CODECS.get(c);
      return new ValueCodec((out, value) -> nested.writeFrom(0, out, value), nested::readFields);
    }
    throw noEncoding(type);
  }

  private static IllegalStateException noEncoding(Type type) {
    return new IllegalStateException("a field of " + type + " has no encoding");
  }
}
