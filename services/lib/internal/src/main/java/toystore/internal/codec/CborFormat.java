package toystore.internal.codec;

/** The major types and the single-byte values of CBOR (RFC 8949). */
final class CborFormat {
  static final int UNSIGNED = 0;
  static final int NEGATIVE = 1;
  static final int BYTES = 2;
  static final int TEXT = 3;
  static final int ARRAY = 4;
  static final int SIMPLE = 7;

  static final int FALSE = 0xf4;
  static final int TRUE = 0xf5;
  static final int NULL = 0xf6;

  /** The byte after the last item of an array of indefinite length. */
  static final int BREAK = 0xff;

  /**
   * A value for the low five bits of an item's first byte. It means that the item's number or
   * length follows in the next byte.
   */
  static final int ONE_BYTE = 24;

  /**
   * A value for the low five bits of an item's first byte. It means that the item has an indefinite
   * length.
   */
  static final int INDEFINITE = 31;

  static final int ID_BYTES = 16;

  private CborFormat() {}
}
