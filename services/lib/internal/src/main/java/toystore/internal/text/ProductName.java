package toystore.internal.text;

import java.text.Normalizer;
import java.util.Locale;

/**
 * The form in which product names are stored and compared. Two names that look the same may consist
 * of different characters: {@code ä} is one character, or an {@code a} and a combining mark. The
 * store uses Unicode's normalization form C, in which such names are equal.
 */
public final class ProductName {
  public static final int MAX_LENGTH = 64;

  /** A text is in normalization form C if all its characters are below this character. */
  private static final int FIRST_COMBINING = 0x300;

  /** The maximum number of characters in the canonical decomposition of one character. */
  private static final int MAX_DECOMPOSITION = 4;

  private static final int ZERO_WIDTH_NON_JOINER = 0x200c;
  private static final int ZERO_WIDTH_JOINER = 0x200d;

  private ProductName() {}

  /**
   * Returns the name in normalization form C, without blanks, no-break spaces and joiners at its
   * ends.
   */
  public static String canonical(String name) {
    String stripped = strip(name);
    // Do not normalize a very long name: that could take long, and the result would still exceed
    // MAX_LENGTH.
    return isNormalized(stripped) || length(stripped) > MAX_LENGTH * MAX_DECOMPOSITION
        ? stripped
        : Normalizer.normalize(stripped, Normalizer.Form.NFC);
  }

  /**
   * Returns a text that is equal for names that differ only in upper and lower case. People would
   * take them for the same product, so a store never has two such names.
   */
  public static String ignoringCase(String name) {
    return name.toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT);
  }

  private static String strip(String name) {
    int begin = 0;
    int end = name.length();
    while (begin < end && isInvisible(name.charAt(begin))) {
      begin++;
    }
    while (end > begin && isInvisible(name.charAt(end - 1))) {
      end--;
    }
    return name.substring(begin, end);
  }

  private static boolean isInvisible(char c) {
    return (Character.isSpaceChar(c) && !isLineBreak(c)) || isJoiner(c);
  }

  private static boolean isLineBreak(int c) {
    return c == '\u2028' || c == '\u2029';
  }

  private static boolean isNormalized(String name) {
    for (int i = 0; i < name.length(); i++) {
      if (name.charAt(i) >= FIRST_COMBINING) {
        return false;
      }
    }
    return true;
  }

  public static int length(String name) {
    return name.codePointCount(0, name.length());
  }

  /**
   * Whether a character cannot be displayed in a line of text: a control or format character, a
   * line or paragraph separator, or an unpaired surrogate. Two kinds of format characters are
   * allowed: joiners, which Persian words and emoji contain, and tags, which the emoji of some
   * flags contain.
   */
  public static boolean isUnprintable(int c) {
    return switch (Character.getType(c)) {
      case Character.CONTROL,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE ->
          true;
      case Character.FORMAT -> !isJoiner(c) && !isTag(c);
      default -> false;
    };
  }

  private static boolean isJoiner(int c) {
    return c == ZERO_WIDTH_NON_JOINER || c == ZERO_WIDTH_JOINER;
  }

  private static boolean isTag(int c) {
    return c >= 0xe0020 && c <= 0xe007f;
  }
}
