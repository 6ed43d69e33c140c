package toystore.internal.text;

import java.util.Collection;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Finds the name that a user probably meant to type. */
public final class Spelling {
  private static final int MOST_EDITS = 2;

  private Spelling() {}

  /**
   * Returns the name that is most similar to a word, or null if no name is similar. A similar name
   * differs by one or two edits: a missing, additional or wrong character, or two swapped
   * characters. In words of up to three characters, one edit is allowed. Letter case is ignored.
   */
  public static @Nullable String nearest(String word, Collection<String> names) {
    return nearest(word, names, Math.max(1, Math.min(word.length() / 2, MOST_EDITS)));
  }

  /** Like {@link #nearest(String, Collection)}, but allows up to {@code mostEdits} edits. */
  public static @Nullable String nearest(String word, Collection<String> names, int mostEdits) {
    String typed = word.toLowerCase(Locale.ROOT);
    long letters = letters(typed);
    String best = null;
    int fewest = mostEdits + 1;
    for (String name : names) {
      String candidate = name.toLowerCase(Locale.ROOT);
      // One edit removes at most one letter and adds at most one letter. Therefore, most names can
      // be excluded by comparing only the sets of letters.
      if (Math.abs(candidate.length() - typed.length()) < fewest
          && Long.bitCount(letters ^ letters(candidate)) < 2 * fewest) {
        int edits = edits(typed, 0, candidate, 0, fewest);
        if (edits < fewest) {
          best = name;
          fewest = edits;
        }
      }
    }
    return best;
  }

  /** Returns the letters of a word as a 64-bit set. Different letters can map to the same bit. */
  private static long letters(String word) {
    long letters = 0;
    for (int i = 0; i < word.length(); i++) {
      letters |= 1L << word.charAt(i);
    }
    return letters;
  }

  /**
   * Returns the edit distance between {@code a} from the index {@code i} on and {@code b} from the
   * index {@code j} on (Damerau 1964; optimal string alignment). If the distance is {@code tooMany}
   * or more, returns some value that is at least {@code tooMany}.
   *
   * <p>The search is recursive and stops early. The usual dynamic-programming table would take time
   * quadratic in the length of a name, for each of thousands of names.
   */
  private static int edits(String a, int i, String b, int j, int tooMany) {
    while (i < a.length() && j < b.length() && a.charAt(i) == b.charAt(j)) {
      i++;
      j++;
    }
    if (i == a.length() || j == b.length()) {
      return a.length() - i + b.length() - j;
    }
    if (tooMany <= 1) {
      return 1;
    }
    int rest =
        Math.min(
            edits(a, i + 1, b, j + 1, tooMany - 1),
            Math.min(edits(a, i + 1, b, j, tooMany - 1), edits(a, i, b, j + 1, tooMany - 1)));
    boolean swapped = a.regionMatches(i + 1, b, j, 1) && a.regionMatches(i, b, j + 1, 1);
    return 1 + (swapped ? Math.min(rest, edits(a, i + 2, b, j + 2, tooMany - 1)) : rest);
  }
}
