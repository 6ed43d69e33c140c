package toystore.productfile;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import toystore.productfile.ProductCsv.Item;

/**
 * Detects rows in a spreadsheet that hold totals and are not products. The caller passes the rows
 * in the order of the file. If a real product looks like a row of totals, its name must have a
 * leading apostrophe in the file.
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

  /**
   * Returns whether the next row looks like a row of totals, so that its name needs the leading
   * apostrophe to be read as a product. The name may already have the apostrophe. Also adds the row
   * to the running sums.
   */
  boolean needsMark(Item row) {
    boolean isMarkedWord = row.name().startsWith("'") && isWordForTotal(row.name());
    boolean needs =
        isMarkedWord
            || (isWordForTotal(row.name()) && sumsLastRows(row))
            || (stocked >= 2 && row.quantity() == units && WITH_WORD.matcher(row.name()).matches())
            // Whatever its name, a row is a total if its price and its quantity are the sums of all
            // rows above. This rule needs at least three rows with stock above it. With only two, a
            // product with price 3 and quantity 3 would look like the total of two products with
            // the values 1 and 2.
            || (stocked >= 3 && row.price().cents() == cents && row.quantity() == units);
    above.add(row);
    cents += row.price().cents();
    units += row.quantity();
    stocked += row.quantity() > 0 ? 1 : 0;
    return needs;
  }

  /**
   * Returns whether the row's price or quantity equals the sum over the last n rows above it, for
   * any n. One of the two cells is enough, because a row of totals may have something else in the
   * other cell, such as an average price or the value of the stock. For n = 1, both cells must
   * match.
   */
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
