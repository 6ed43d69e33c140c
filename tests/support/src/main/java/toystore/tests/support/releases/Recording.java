package toystore.tests.support.releases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;

/**
 * Reads a file that a release has written. A line has bytes as hexadecimal digits or as a JSON
 * object, and may begin with a word that says what they are.
 *
 * <p>The file of the same name with the ending {@code .values} says what the bytes mean. Each of
 * its lines has a class, and a value as {@link ValueText} prints it. If you rename a class or a
 * field, rename it there too. Nothing else in the two files may change.
 */
public final class Recording {
  /** Makes a value of bytes. */
  @FunctionalInterface
  public interface Decoder<T> {
    T decode(byte[] bytes) throws IOException;
  }

  /** Makes a value of a given class of bytes. */
  @FunctionalInterface
  public interface TypedDecoder {
    Object decode(byte[] bytes, Class<?> type) throws IOException;
  }

  private final Deque<String> lines;
  private final Deque<String> values;

  /** Opens a file in the package of a test. */
  public Recording(Class<?> test, String file) throws IOException {
    lines = lines(test, file);
    values = lines(test, file.replaceFirst("\\.\\w+$", ".values"));
  }

  private static Deque<String> lines(Class<?> test, String file) throws IOException {
    try (InputStream in = requireNonNull(test.getResourceAsStream(file), file)) {
      return new ArrayDeque<>(new String(in.readAllBytes(), UTF_8).lines().toList());
    }
  }

  /** Whether a value has not been read yet. */
  public boolean hasValue() {
    return !values.isEmpty();
  }

  private Class<?> nextType() {
    try {
      return Class.forName(values.element().split(" ", 2)[0]);
    } catch (ClassNotFoundException e) {
      throw new AssertionError("a file of released values names a class that does not exist", e);
    }
  }

  /** Whether there is a next value, and it has this class or interface. */
  public boolean nextIs(Class<?> type) {
    return hasValue() && type.isAssignableFrom(nextType());
  }

  /** Reads the next line. Its bytes must give the released value, and this value the same bytes. */
  public <T> T read(Decoder<T> decoder, Function<? super T, byte[]> encoder) throws IOException {
    byte[] released = nextBytes();
    T value = checked(decoder.decode(released));
    HexFormat hex = HexFormat.of();
    assertEquals(hex.formatHex(released), hex.formatHex(encoder.apply(value)), value::toString);
    return value;
  }

  /** Reads the next line, which has a form that the store still reads, but no longer writes. */
  public <T> T read(Decoder<T> decoder) throws IOException {
    return checked(decoder.decode(nextBytes()));
  }

  private <T> T checked(T value) {
    assertEquals(values.remove(), value.getClass().getName() + " " + ValueText.of(value));
    return value;
  }

  /** Reads all remaining lines like {@link #read}, and returns their values. */
  public List<Object> readAll(TypedDecoder decoder, Function<Object, byte[]> encoder)
      throws IOException {
    List<Object> read = new ArrayList<>();
    while (hasValue()) {
      Class<?> type = nextType();
      read.add(read(bytes -> decoder.decode(bytes, type), encoder));
    }
    assertEquals(List.of(), rest(), "lines without a value");
    return read;
  }

  /** Takes a line without a value of its own, which follows from earlier values. */
  public byte[] nextBytes() {
    String line = lines.remove().replaceFirst("^[a-z]+ ", "");
    return line.startsWith("{") ? line.getBytes(UTF_8) : HexFormat.of().parseHex(line);
  }

  /** The lines that have not been taken. Fails unless all values were read. */
  public List<String> rest() {
    assertEquals(List.of(), List.copyOf(values), "values that were not read");
    return List.copyOf(lines);
  }
}
