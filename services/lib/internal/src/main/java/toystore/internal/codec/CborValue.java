package toystore.internal.codec;

/**
 * A value that encodes itself as CBOR. Most implementations are a {@link CborRecord}. A UUID is
 * encoded as a byte string of 16 bytes.
 */
@FunctionalInterface
public interface CborValue {
  /** Writes the encoding of this value. */
  void write(CborWriter out);
}
