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
 * Reads a file of encoded values that an earlier release of the store has written. Tests use it to
 * check that the current code still decodes and encodes these values in the same way.
 *
 * <p>Each line of the recorded file contains the bytes of one value, as hexadecimal digits or as a
 * JSON object. A line may begin with a word that labels the value.
 *
 * <p>A second file, with the same name and the extension {@code .values}, contains the expected
 * results of decoding. Each of its lines has a class name, followed by the value as {@link
 * ValueText} prints it. If you rename a class or a field, rename it in that file too. Nothing else
 * in the two files may change.
 */
public final class Recording {
  /** Decodes bytes into a value. */
  @FunctionalInterface
  public interface Decoder<T> {
    T decode(byte[] bytes) throws IOException;
  }

  /** Decodes bytes into a value of the given class. */
  @FunctionalInterface
  public interface TypedDecoder {
    Object decode(byte[] bytes, Class<?> type) throws IOException;
  }

  private final Deque<String> lines;
  private final Deque<String> values;

  /**
   * Opens a recorded file and its {@code .values} file, which are resources in the package of the
   * test class.
   */
  public Recording(Class<?> test, String file) throws IOException {
    lines = lines(test, file);
    values = lines(test, file.replaceFirst("\\.\\w+$", ".values"));
  }

  private static Deque<String> lines(Class<?> test, String file) throws IOException {
    try (InputStream in = requireNonNull(test.getResourceAsStream(file), file)) {
      return new ArrayDeque<>(new String(in.readAllBytes(), UTF_8).lines().toList());
    }
  }

  /** Returns whether the {@code .values} file has a value that has not been read yet. */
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

  /**
   * Returns whether there is another expected value, and that value is an instance of this type.
   */
  public boolean nextIs(Class<?> type) {
    return hasValue() && type.isAssignableFrom(nextType());
  }

  /**
   * Decodes the next line and returns its value. Fails unless the value matches the next expected
   * value, and encoding it again yields the recorded bytes.
   */
  public <T> T read(Decoder<T> decoder, Function<? super T, byte[]> encoder) throws IOException {
    byte[] released = nextBytes();
    T value = checked(decoder.decode(released));
    HexFormat hex = HexFormat.of();
    assertEquals(hex.formatHex(released), hex.formatHex(encoder.apply(value)), value::toString);
    return value;
  }

  /**
   * Decodes the next line, checks it against the next expected value, and returns the value. Does
   * not encode the value again, so use this method for an old format that the store reads but does
   * not write.
   */
  public <T> T read(Decoder<T> decoder) throws IOException {
    return checked(decoder.decode(nextBytes()));
  }

  private <T> T checked(T value) {
    assertEquals(values.remove(), value.getClass().getName() + " " + ValueText.of(value));
    return value;
  }

  /**
   * Decodes, checks and encodes all remaining lines like {@link #read(Decoder, Function)}, and
   * returns their values.
   */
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

  /**
   * Consumes the next line of the recorded file and returns its bytes, without consuming an
   * expected value. A test calls this method for a line that has no entry in the {@code .values}
   * file. For example, the line may contain a second encoding of a value that the test has already
   * read.
   */
  public byte[] nextBytes() {
    String line = lines.remove().replaceFirst("^[a-z]+ ", "");
    return line.startsWith("{") ? line.getBytes(UTF_8) : HexFormat.of().parseHex(line);
  }

  /**
   * Returns the lines of the recorded file that have not been consumed. Fails unless all expected
   * values were read.
   */
  public List<String> rest() {
    assertEquals(List.of(), List.copyOf(values), "values that were not read");
    return List.copyOf(lines);
  }
}
