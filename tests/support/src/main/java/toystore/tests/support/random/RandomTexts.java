package toystore.tests.support.random;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates short random texts from characters and words that have a special meaning in CSV, YAML
 * or URLs.
 */
public final class RandomTexts {
  private static final List<String> FRAGMENTS =
      Stream.concat(
              " '\",;=+-@\\/%?#&.:|*![]{}~a1é€🎫".codePoints().mapToObj(Character::toString),
              Stream.of("'", " ", "%2F", "none", "null", "no", "Total", "007", "1.200"))
          .toList();

  private RandomTexts() {}

  /**
   * Returns a text of one to six random special characters or words. The text contains no control
   * character.
   */
  public static String printable(Random random) {
    return random
        .ints(1 + random.nextInt(6), 0, FRAGMENTS.size())
        .mapToObj(FRAGMENTS::get)
        .collect(Collectors.joining());
  }

  /** Returns a text like {@link #printable} that is also a valid product name. */
  public static String name(Random random) {
    String name = printable(random).strip();
    return name.matches("\\.{0,2}") ? name(random) : name;
  }
}
