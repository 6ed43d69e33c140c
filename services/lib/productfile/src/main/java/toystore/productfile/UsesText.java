package toystore.productfile;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import toystore.internal.http.ApiException;
import toystore.internal.http.InputLimits;
import toystore.internal.stored.catalog.SaleTimes;
import toystore.protocol.api.PoolUse;

/**
 * Parses and formats the list of pools that a product uses, as people write it: {@code Hall},
 * {@code Hall=4}, {@code Saturday + Sunday}, or {@code none}. The number is how many units of the
 * pool one unit of the product takes, and defaults to 1. In a pool's name, a backslash escapes each
 * plus sign, equals sign and backslash.
 */
public final class UsesText {
  private static final Pattern PART =
      Pattern.compile("\\G((?:\\\\.|[^\\\\+=])++)(?:=\\s*([0-9]{1,9})\\s*)?(\\+|\\z)");

  private UsesText() {}

  /**
   * Parses a list of pools.
   *
   * @throws IllegalArgumentException if the text is malformed, has too many pools, or has a pool
   *     twice
   */
  public static List<PoolUse> parse(String text) {
    List<PoolUse> uses = new ArrayList<>();
    Matcher part = PART.matcher(text);
    for (boolean more = !text.strip().equalsIgnoreCase(SaleTimes.NONE);
        more;
        more = !part.group(3).isEmpty()) {
      if (!part.find()) {
        throw new IllegalArgumentException(
            "uses must be like Hall, Hall=4, Saturday + Sunday, or none; in a name, put \\ before"
                + " each +, = and \\");
      }
      int units = part.group(2) == null ? 1 : Integer.parseInt(part.group(2));
      try {
        String name = InputLimits.checkName(part.group(1).replaceAll("\\\\(.)", "$1"));
        uses.add(new PoolUse(name, InputLimits.checkQuantity(units)));
      } catch (ApiException e) {
        throw new IllegalArgumentException("in uses, each " + e.getMessage(), e);
      }
    }
    if (uses.size() > PoolUse.MAX_POOLS
        || uses.stream().map(use -> NameAppearance.of(use.name())).distinct().count()
            < uses.size()) {
      throw new IllegalArgumentException(
          "uses can have at most " + PoolUse.MAX_POOLS + " pools, and each of them once");
    }
    return List.copyOf(uses);
  }

  /**
   * Formats a list of pools. It always writes the number of units, even {@code =1}, so that a
   * pool's name cannot be mistaken for a number, a date or the word "none".
   */
  public static String format(List<PoolUse> uses) {
    return uses.isEmpty()
        ? SaleTimes.NONE
        : uses.stream()
            .map(use -> use.name().replaceAll("[\\\\+=]", "\\\\$0") + "=" + use.quantity())
            .collect(Collectors.joining(" + "));
  }
}
