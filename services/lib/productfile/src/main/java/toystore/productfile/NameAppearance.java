package toystore.productfile;

import java.text.Normalizer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import toystore.internal.text.ProductName;

/**
 * Compares product names by how they look to a person, ignoring invisible characters and variants
 * of spaces, hyphens and apostrophes. The name of a new product must not look like an existing
 * name. Requests still find a product only by its exact name, because earlier releases allowed
 * names that look the same, and a store may still have them.
 */
public final class NameAppearance {
  /** Spaces other than U+0020, and the letters and signs that fonts draw as a space. */
  private static final String ODD_SPACE = "[\\p{Zs}\\u115f\\u1160\\u2800\\u3164\\uffa0&&[^ ]]";

  /** Format characters such as joiners, and variation selectors. */
  private static final String NO_WIDTH =
      "[\\p{Cf}\\u034f\\u17b4\\u17b5\\u180b-\\u180f\\ufe00-\\ufe0f\\x{e0100}-\\x{e01ef}]";

  /**
   * Matches the invisible characters to remove from a name. Group 1 matches two exceptions, which
   * are kept because they change how an emoji looks: a joiner before an emoji, and the tag
   * characters of a flag.
   */
  private static final Pattern UNSEEN =
      Pattern.compile(
          "(\\u200d\\p{IsExtended_Pictographic}|\\x{1f3f4}[\\x{e0020}-\\x{e007f}]+)|" + NO_WIDTH);

  private static final Pattern SPACES = Pattern.compile("(?: |" + ODD_SPACE + ")+");
  private static final Pattern HYPHEN = Pattern.compile("[\\u2010-\\u2013\\u2212]");
  private static final Pattern APOSTROPHE = Pattern.compile("[\\u2018\\u2019\\u02bc]");
  private static final Pattern HIDDEN = Pattern.compile(ODD_SPACE + "|" + NO_WIDTH);

  /**
   * Matches an invisible character that is probably a mistake: an unusual space, or a zero-width
   * character after a Latin letter or a space. Emoji and some scripts need zero-width characters,
   * but Latin letters do not.
   */
  private static final Pattern STRAY = Pattern.compile(ODD_SPACE + "|[\\p{IsLatin} ]" + NO_WIDTH);

  private NameAppearance() {}

  /** Returns a text that is equal for names that look the same. */
  public static String of(String name) {
    if (name.chars().allMatch(c -> c < 0x80) && !name.contains("  ")) {
      return name;
    }
    String seen = SPACES.matcher(UNSEEN.matcher(name).replaceAll("$1")).replaceAll(" ").strip();
    seen = APOSTROPHE.matcher(HYPHEN.matcher(seen).replaceAll("-")).replaceAll("'");
    return Normalizer.normalize(seen, Normalizer.Form.NFC);
  }

  /** Returns a text that is equal for names that look the same, ignoring letter case. */
  public static String ignoringCase(String name) {
    return ProductName.ignoringCase(of(name));
  }

  /**
   * Returns whether the name has an invisible character that a person would miss when typing the
   * name as it looks.
   */
  public static boolean hasStrayCharacter(String name) {
    return STRAY.matcher(name).find();
  }

  /**
   * Returns the name with each invisible character replaced by a Unicode escape, as in Java and
   * JSON.
   */
  public static String spelled(String name) {
    return HIDDEN
        .matcher(name)
        .replaceAll(c -> Matcher.quoteReplacement("\\u%04x".formatted(c.group().codePointAt(0))));
  }
}
