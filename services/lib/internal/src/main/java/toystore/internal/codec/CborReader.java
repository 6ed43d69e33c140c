package toystore.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static toystore.internal.codec.CborFormat.ARRAY;
import static toystore.internal.codec.CborFormat.BREAK;
import static toystore.internal.codec.CborFormat.BYTES;
import static toystore.internal.codec.CborFormat.FALSE;
import static toystore.internal.codec.CborFormat.ID_BYTES;
import static toystore.internal.codec.CborFormat.INDEFINITE;
import static toystore.internal.codec.CborFormat.NEGATIVE;
import static toystore.internal.codec.CborFormat.NULL;
import static toystore.internal.codec.CborFormat.ONE_BYTE;
import static toystore.internal.codec.CborFormat.SIMPLE;
import static toystore.internal.codec.CborFormat.TEXT;
import static toystore.internal.codec.CborFormat.TRUE;
import static toystore.internal.codec.CborFormat.UNSIGNED;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Reads CBOR values one after the other. This class also accepts arrays of indefinite length, which
 * Jackson writes. Each method throws {@link IOException} if the next value has another type.
 */
public final class CborReader {
  private final byte[] bytes;
  private int at;

  /**
   * Whether the reader is inside a {@link CborRecord.Lenient}, where unknown fields are skipped.
   */
  boolean lenient;

  private CborReader(byte[] bytes, int from) {
    this.bytes = bytes;
    this.at = from;
  }

  /**
   * Reads one value, and checks that no further bytes follow the value.
   *
   * @param from the index of the first byte of the value
   * @throws IOException if the bytes are not exactly one value of the expected type
   */
  public static <T> T read(byte[] bytes, int from, CborDecoder<T> decoder) throws IOException {
    CborReader in = new CborReader(bytes, from);
    T value = decoder.read(in);
    if (in.at != bytes.length) {
      throw in.failure("the end");
    }
    return value;
  }

  /** Reads the number at an index of an encoded array, without decoding the other elements. */
  public static long numberAt(byte[] array, int index) throws IOException {
    CborReader in = new CborReader(array, 0);
    if (in.size() <= index) {
      throw in.failure("an array of more than " + index);
    }
    for (int i = 0; i < index; i++) {
      in.skip();
    }
    return in.number();
  }

  /** Reads an array with a given number of elements. The decoder must read all of them. */
  public <T> T array(int elements, CborDecoder<T> decoder) throws IOException {
    int size = size();
    if (size >= 0 && size != elements) {
      throw failure("an array of " + elements);
    }
    T value = decoder.read(this);
    if (size < 0 && !skipByte(BREAK)) {
      throw failure("the end of an array");
    }
    return value;
  }

  /**
   * Reads the head of an array. Returns the number of elements, or -1 if the array has an
   * indefinite length.
   */
  int size() throws IOException {
    int head = next();
    if (head == ((ARRAY << 5) | INDEFINITE)) {
      return -1;
    }
    return length(head, ARRAY, "an array");
  }

  public long number() throws IOException {
    int head = next();
    long value = argument(head);
    return switch (head >> 5) {
      case UNSIGNED -> value;
      case NEGATIVE -> ~value;
      default -> throw failure("a number");
    };
  }

  /** Reads a number that must fit in an int. */
  public int intNumber() throws IOException {
    long value = number();
    if (value != (int) value) {
      throw failure("a number of 32 bits");
    }
    return (int) value;
  }

  public boolean flag() throws IOException {
    int head = next();
    if (head != TRUE && head != FALSE) {
      throw failure("true or false");
    }
    return head == TRUE;
  }

  public String text() throws IOException {
    int size = length(next(), TEXT, "a text");
    String text = new String(bytes, at, size, UTF_8);
    at += size;
    return text;
  }

  public UUID id() throws IOException {
    if (length(next(), BYTES, "an id") != ID_BYTES) {
      throw failure("an id");
    }
    return new UUID(unsigned(Long.BYTES), unsigned(Long.BYTES));
  }

  /** Reads a record that is encoded as {@link CborRecord} describes. */
  public <T> T record(Class<T> type) throws IOException {
    return RecordCodec.read(this, type);
  }

  /** Reads a list of records that are encoded as {@link CborRecord} describes. */
  public <T> List<T> records(Class<T> type) throws IOException {
    return list(in -> in.record(type));
  }

  /** Skips the next value if it is null, and returns whether it was. */
  boolean skipNull() {
    return skipByte(NULL);
  }

  /** Skips the next value if it is true, and returns whether it was. */
  boolean skipTrue() {
    return skipByte(TRUE);
  }

  /**
   * Skips any value that {@link CborWriter} can write. The method does not recurse, so deeply
   * nested arrays cannot overflow the stack.
   */
  void skip() throws IOException {
    for (long left = 1; left > 0; left--) {
      int head = next();
      switch (head >> 5) {
        case UNSIGNED, NEGATIVE -> argument(head);
        case BYTES, TEXT -> {
          int size = length(head, head >> 5, "a string");
          at += size;
        }
        case ARRAY -> left += length(head, ARRAY, "an array");
        default -> {
          if (head != NULL && head != TRUE && head != FALSE) {
            throw failure("a value");
          }
        }
      }
    }
  }

  /**
   * Returns whether the current array has another element. At the end of an array of indefinite
   * length, this also consumes the end marker.
   *
   * @param size the result of {@link #size} for the array
   * @param read the number of elements that were already read
   */
  boolean hasElement(int size, int read) {
    return size < 0 ? !skipByte(BREAK) : read < size;
  }

  /** Reads an array of any length, and calls the decoder for each element. */
  public <T> List<T> list(CborDecoder<T> decoder) throws IOException {
    int size = size();
    // Each element takes at least one byte, so a valid list has at most as many elements as there
    // are remaining bytes.
    List<T> values = new ArrayList<>(Math.min(Math.max(size, 0), bytes.length - at));
    while (hasElement(size, values.size())) {
      values.add(decoder.read(this));
    }
    return values;
  }

  private boolean skipByte(int value) {
    if (at < bytes.length && (bytes[at] & 0xff) == value) {
      at++;
      return true;
    }
    return false;
  }

  /** Decodes the length of a value, which must not exceed the number of remaining bytes. */
  private int length(int head, int major, String what) throws IOException {
    long length = argument(head);
    if (head >> 5 != major || length < 0 || length > bytes.length - at) {
      throw failure(what);
    }
    return (int) length;
  }

  private long argument(int head) throws IOException {
    int info = head & 0x1f;
    if (info < ONE_BYTE) {
      return info;
    }
    if (info > ONE_BYTE + 3 || head >> 5 == SIMPLE) {
      throw failure("a value");
    }
    long value = unsigned(1 << (info - ONE_BYTE));
    if (value < 0) {
      throw failure("a number of 63 bits");
    }
    return value;
  }

  private long unsigned(int size) throws IOException {
    if (bytes.length - at < size) {
      throw failure("more bytes");
    }
    long value = 0;
    for (int i = 0; i < size; i++) {
      value = (value << 8) | (bytes[at++] & 0xff);
    }
    return value;
  }

  private int next() throws IOException {
    if (at == bytes.length) {
      throw failure("more bytes");
    }
    return bytes[at++] & 0xff;
  }

  /** Creates an exception that says which value the caller expected. */
  public IOException failure(String expected) {
    return new IOException("invalid CBOR before byte " + at + ": expected " + expected);
  }
}
