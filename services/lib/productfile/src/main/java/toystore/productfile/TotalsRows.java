package toystore.productfile;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import toystore.productfile.ProductCsv.Item;

/**
 * Tells rows of totals from products, one row after the other. A product that looks like such a row
 * has an apostrophe before its name in the file.
 */
final class TotalsRows {
  private static final Pattern WORD =
      Pattern.compile(
          "(?iu)'{0,64}((grand |sub-?)?totals?|sum|(gesamt|zwischen)?(summe|ergebnis)|gesamt|totale"
              + "|totaal|total g[eé]n[eé]ral|s[ou]m+a|razem|toplam|итого|всего|[合总總][计計]|합계) ?:?");

  private static final Pattern WITH_WORD =
      Pattern.compile("(?:.* )?" + WORD.pattern() + "(?: .*)?");

  private final List<Item> above = new ArrayList<>();
  private long cents;
  private long units;
  private int stocked;

  static boolean isWordForTotal(String name) {
    return WORD.matcher(name).matches();
  }

  /** Whether the name of the next row needs the apostrophe. It may already have it. */
  boolean needsMark(Item row) {
    boolean isMarkedWord = row.name().startsWith("'") && isWordForTotal(row.name());
    boolean needs =
        isMarkedWord
            || (isWordForTotal(row.name()) && sumsLastRows(row))
            || (stocked >= 2 && row.quantity() == units && WITH_WORD.matcher(row.name()).matches())
            // The third of the rows 1,1 and 2,2 and 3,3 is no total.
            || (stocked >= 3 && row.price().cents() == cents && row.quantity() == units);
    above.add(row);
    cents += row.price().cents();
    units += row.quantity();
    stocked += row.quantity() > 0 ? 1 : 0;
    return needs;
  }

  /** One sum is enough, because the other cell may hold an average, or the value of the stock. */
  private boolean sumsLastRows(Item row) {
    long prices = 0;
    long quantities = 0;
    int rows = 0;
    for (Item item : above.reversed()) {
      prices += item.price().cents();
      quantities += item.quantity();
      boolean price = prices > 0 && prices == row.price().cents();
      boolean quantity = quantities > 0 && quantities == row.quantity();
      if (++rows == 1 ? price && quantity : price || quantity) {
        return true;
      }
    }
    return false;
  }
}
