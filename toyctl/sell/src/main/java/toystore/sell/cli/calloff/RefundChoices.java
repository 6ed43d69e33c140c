package toystore.sell.cli.calloff;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import toystore.productfile.NumberNotation;
import toystore.productfile.StoreCurrency;
import toystore.protocol.api.CallOffRequest;
import toystore.protocol.api.Price;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;

/**
 * The options of {@code toyctl pool call-off} with which the seller chooses how the tickets of each
 * product are refunded.
 */
final class RefundChoices {
  @Option(
      names = "--cancel",
      paramLabel = "PRODUCT",
      description = "Cancel the tickets of this product, and refund their value. Repeatable.")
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

  @Option(
      names = "--fair-share",
      description =
          "For an evening: refund its part of what each ticket of the other products cost. A"
              + " ticket stays valid if it has another evening that is not called off.")
  private boolean fairShare;

  CallOffRequest request(boolean dryRun, StoreCurrency currency) {
    if (cancelOthers && fairShare) {
      throw wrong("--fair-share", "--cancel-others also chooses for all other products; give one");
    }
    List<CallOffRequest.Item> products =
        Stream.concat(
                cancel.stream().map(CallOffRequest.Item::cancelling),
                refund.stream().map(pair -> refunding(pair, currency)))
            .toList();
    return new CallOffRequest(products, cancelOthers, fairShare, dryRun, null);
  }

  private static CallOffRequest.Item refunding(String pair, StoreCurrency currency) {
    // Split at the last '=', because a product's name can contain one, but an amount cannot.
    int sign = pair.lastIndexOf('=');
    if (sign < 1 || sign == pair.length() - 1) {
      throw wrong(pair, "--refund needs a product and an amount, as in Pass=20");
    }
    try {
      Price each = Price.of(NumberNotation.amount(pair.substring(sign + 1), currency));
      return CallOffRequest.Item.refunding(pair.substring(0, sign), each);
    } catch (IllegalArgumentException e) {
      throw wrong(pair, TextTable.printable(String.valueOf(e.getMessage())));
    }
  }

  private static ToyctlException wrong(String given, String why) {
    return new ToyctlException(
        ExitCode.USAGE, TextTable.printable(given), why, "toyctl pool call-off --help");
  }
}
