package toystore.lab.faults;

import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * Replaces a network address in the bytes that a proxy forwards. The replacement has the same
 * length, so that the length fields of the message stay correct.
 *
 * <p>Each chunk of bytes is searched separately. That is sufficient, because a node sends a short
 * message all at once, so the address is not split between two chunks.
 */
record AddressRewrite(String from, String to) {
  static final AddressRewrite NONE = new AddressRewrite("", "");

  AddressRewrite {
    if (from.length() != to.length()) {
      throw new IllegalArgumentException(from + " and " + to + " differ in length");
    }
  }

  /** Replaces every occurrence of {@code from} with {@code to} in the given array. */
  void apply(byte[] chunk) {
    if (from.isEmpty()) {
      return;
    }
    byte[] original = from.getBytes(US_ASCII);
    byte[] replacement = to.getBytes(US_ASCII);
    for (int at = 0; at + original.length <= chunk.length; at++) {
      int same = 0;
      while (same < original.length && chunk[at + same] == original[same]) {
        same++;
      }
      if (same == original.length) {
        System.arraycopy(replacement, 0, chunk, at, replacement.length);
      }
    }
  }
}
