package toystore.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static toystore.internal.codec.CborFormat.ARRAY;
import static toystore.internal.codec.CborFormat.BYTES;
import static toystore.internal.codec.CborFormat.FALSE;
import static toystore.internal.codec.CborFormat.ID_BYTES;
import static toystore.internal.codec.CborFormat.NEGATIVE;
import static toystore.internal.codec.CborFormat.NULL;
import static toystore.internal.codec.CborFormat.ONE_BYTE;
import static toystore.internal.codec.CborFormat.TEXT;
import static toystore.internal.codec.CborFormat.TRUE;
import static toystore.internal.codec.CborFormat.UNSIGNED;

import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * Encodes values as CBOR, in the order in which the caller passes them.
 *
 * <p>Frequent messages and log entries use this class and {@code CborReader}, because Jackson's
 * streaming CBOR lowers the throughput of purchases by 4 to 7 %.
 */
public final class CborWriter {
  private byte[] bytes = new byte[256];
  private int length;

  private CborWriter() {}

  /** Encodes a value. */
  public static byte[] bytes(CborValue value) {
    return bytes(new CborWriter(), value);
  }

  /** Encodes a value, and puts the given byte before the encoding. */
  public static byte[] bytes(byte prefix, CborValue value) {
    return bytes(new CborWriter().put(prefix), value);
  }

  private static byte[] bytes(CborWriter out, CborValue value) {
    value.write(out);
    return Arrays.copyOf(out.bytes, out.length);
  }

  /** Writes the head of an array; the caller must then write the elements. */
  public CborWriter array(int elements) {
    return head(ARRAY, elements);
  }

  public CborWriter number(long value) {
    return value < 0 ? head(NEGATIVE, ~value) : head(UNSIGNED, value);
  }

  public CborWriter flag(boolean value) {
    return put(value ? TRUE : FALSE);
  }

  public CborWriter text(String value) {
    byte[] utf8 = value.getBytes(UTF_8);
    return head(TEXT, utf8.length).encoded(utf8);
  }

  /** Appends bytes that are already encoded. */
  public CborWriter encoded(byte[] value) {
    ensureCapacity(value.length);
    System.arraycopy(value, 0, bytes, length, value.length);
    length += value.length;
    return this;
  }

  public CborWriter id(UUID value) {
    return head(BYTES, ID_BYTES)
        .put(value.getMostSignificantBits(), Long.BYTES)
        .put(value.getLeastSignificantBits(), Long.BYTES);
  }

  /** Writes an array of values. */
  public CborWriter list(List<? extends CborValue> values) {
    return this.<CborValue>list(values, (out, value) -> value.write(out));
  }

  /** Writes an array, and calls the writer for each element. */
  public <T> CborWriter list(List<? extends T> values, BiConsumer<CborWriter, T> writer) {
    array(values.size());
    for (T value : values) {
      writer.accept(this, value);
    }
    return this;
  }

  void nothing() {
    put(NULL);
  }

  private CborWriter head(int major, long value) {
    int type = major << 5;
    if (value >= 0 && value < ONE_BYTE) {
      return put(type | (int) value);
    }
    int power = value >>> 32 != 0 ? 3 : value >>> 16 != 0 ? 2 : value >>> 8 != 0 ? 1 : 0;
    return put(type | (ONE_BYTE + power)).put(value, 1 << power);
  }

  private CborWriter put(int value) {
    ensureCapacity(1);
    bytes[length++] = (byte) value;
    return this;
  }

  private CborWriter put(long value, int size) {
    ensureCapacity(size);
    for (int shift = (size - 1) * 8; shift >= 0; shift -= 8) {
      bytes[length++] = (byte) (value >>> shift);
    }
    return this;
  }

  private void ensureCapacity(int more) {
    if (bytes.length - length < more) {
      bytes = Arrays.copyOf(bytes, Math.max(length + more, bytes.length * 2));
    }
  }
}
