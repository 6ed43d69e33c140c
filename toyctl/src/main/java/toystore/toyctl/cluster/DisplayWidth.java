package toystore.toyctl.cluster;

/**
 * The number of columns that a text occupies on a terminal. Terminals disagree about some emoji, so
 * the number is an estimate for these.
 */
final class DisplayWidth {
  private static final int ZERO_WIDTH_JOINER = 0x200d;

  /** Below this character, every printable character occupies one column. */
  private static final int FIRST_COMBINING = 0x300;

  /**
   * Korean letters below this character are narrow, because a terminal combines several of them
   * into one wide syllable.
   */
  private static final int FIRST_SYLLABLE = 0x1200;

  private DisplayWidth() {}

  static int of(String text) {
    int width = 0;
    boolean joined = false;
    for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
      int c = text.codePointAt(i);
      // A joiner combines the emoji before it and the emoji after it into one emoji.
      width += joined && Character.isEmoji(c) ? 0 : of(c);
      joined = c == ZERO_WIDTH_JOINER;
    }
    return width;
  }

  private static int of(int c) {
    if (c < FIRST_COMBINING) {
      return 1;
    }
    return switch (Character.getType(c)) {
      case Character.NON_SPACING_MARK, Character.ENCLOSING_MARK, Character.FORMAT -> 0;
      default -> Character.isEmojiModifier(c) ? 0 : isWide(c) ? 2 : 1;
    };
  }

  private static boolean isWide(int c) {
    if (Character.isEmojiPresentation(c)) {
      return true;
    }
    return Character.isIdeographic(c)
        || switch (Character.UnicodeScript.of(c)) {
          case HAN, HIRAGANA, KATAKANA, BOPOMOFO -> true;
          case HANGUL -> c >= FIRST_SYLLABLE;
          default -> isFullWidth(c);
        };
  }

  /** Whether a character is a punctuation mark, letter or digit that is as wide as an ideograph. */
  private static boolean isFullWidth(int c) {
    return (c >= 0x3000 && c <= 0x303e) || (c >= 0xff01 && c <= 0xff60);
  }
}
