package toystore.toyctl.cli.calloff;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import toystore.productfile.NumberNotation;
import toystore.protocol.api.Price;
import toystore.protocol.api.ProductName;
import toystore.protocol.api.Spelling;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;

/**
 * The choice of the seller for each product.
 *
 * @param others the choice for the products that are not named, if there is one
 */
record RefundChoices(Map<String, RefundChoice> named, @Nullable RefundChoice others) {
  /** The options that make the choices. */
  static final class Options {
    @Option(
        names = "--cancel",
        paramLabel = "PRODUCT",
        description = "Cancel the tickets of this product, and refund their price. Repeatable.")
    private List<String> cancel = new ArrayList<>();

    @Option(
        names = "--refund",
        paramLabel = "PRODUCT=AMOUNT",
        description =
            "Refund this amount for each ticket of this product, and leave the tickets valid, as"
                + " for a pass. With 0, its orders stay as they are. Repeatable.")
    private List<String> refund = new ArrayList<>();

    @Option(names = "--cancel-others", description = "Cancel the tickets of all other products.")
    private boolean cancelOthers;

    RefundChoices read() {
      Map<String, RefundChoice> named = new LinkedHashMap<>();
      cancel.forEach(product -> add(named, product, RefundChoice.CANCEL));
      for (String pair : refund) {
        // The name of a product can contain this sign, but an amount cannot.
        int sign = pair.lastIndexOf('=');
        if (sign < 1 || sign == pair.length() - 1) {
          throw wrong(pair, "--refund needs a product and an amount, as in Pass=20");
        }
        try {
          Price each = Price.of(NumberNotation.amount(pair.substring(sign + 1)));
          add(named, pair.substring(0, sign), new RefundChoice(each.amount()));
        } catch (IllegalArgumentException e) {
          throw wrong(pair, TextTable.printable(String.valueOf(e.getMessage())));
        }
      }
      return new RefundChoices(named, cancelOthers ? RefundChoice.CANCEL : null);
    }

    private static void add(Map<String, RefundChoice> named, String product, RefundChoice choice) {
      if (named.put(ProductName.canonical(product), choice) != null) {
        throw wrong(product, "this product has two choices");
      }
    }
  }

  /** Null if the seller has not chosen. */
  @Nullable RefundChoice of(String product) {
    return named.getOrDefault(product, others);
  }

  boolean hasAmounts() {
    return named.values().stream().anyMatch(one -> one.each() != null && one.each().signum() > 0);
  }

  /** A mistyped pass must not be cancelled as one of the others. */
  void requireOnly(Collection<String> products) {
    for (String name : named.keySet()) {
      if (!products.contains(name)) {
        String similar = Spelling.nearest(name, List.copyOf(products));
        throw wrong(
            name,
            "no product of this pool has this name"
                + (similar == null ? "" : "; did you mean " + TextTable.printable(similar) + "?"));
      }
    }
  }

  private static ToyctlException wrong(String given, String why) {
    return new ToyctlException(
        ExitCode.USAGE, TextTable.printable(given), why, "toyctl pool call-off --help");
  }
}
