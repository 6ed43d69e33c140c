package toystore.config;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import org.jspecify.annotations.Nullable;

/** Decodes a text file in UTF-8, or in UTF-16 if the file begins with a byte order mark. */
final class UnicodeText {
  private static final char BYTE_ORDER_MARK = '\ufeff';

  private UnicodeText() {}

  /**
   * Returns the text without a byte order mark.
   *
   * @param fileName the name of the file in error messages
   * @throws ConfigException if the bytes are neither valid UTF-8 nor valid UTF-16
   */
  static String decode(byte[] bytes, String fileName) {
    CharBuffer text = CharBuffer.allocate(bytes.length);
    boolean isInvalid =
        charset(bytes).newDecoder().decode(ByteBuffer.wrap(bytes), text, true).isError();
    text.flip();
    if (isInvalid) {
      int line = 1 + (int) text.chars().filter(c -> c == '\n').count();
      throw invalid(fileName, line, "the text is not in UTF-8; save the file as UTF-8", null);
    }
    return !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK
        ? text.subSequence(1, text.length()).toString()
        : text.toString();
  }

  private static Charset charset(byte[] bytes) {
    boolean isUtf16 =
        bytes.length >= 2
            && ((bytes[0] == (byte) 0xfe && bytes[1] == (byte) 0xff)
                || (bytes[0] == (byte) 0xff && bytes[1] == (byte) 0xfe));
    return isUtf16 ? UTF_16 : UTF_8;
  }

  /** The error for a line of a text file. */
  static ConfigException invalid(
      String fileName, int line, String problem, @Nullable Exception cause) {
    String message = fileName + ":" + line + ": " + problem;
    return cause == null ? new ConfigException(message) : new ConfigException(message, cause);
  }
}
