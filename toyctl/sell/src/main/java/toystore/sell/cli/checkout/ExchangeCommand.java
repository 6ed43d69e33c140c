package toystore.sell.cli.checkout;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.protocol.api.Exchange;
import toystore.protocol.api.ExchangeRequest;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cli.order.KeyOption;
import toystore.toyctl.cluster.ExitCode;

/** {@code toyctl order exchange NUMBER NAME QUANTITY …} */
@Command(
    name = "exchange",
    description = {
      "Exchanges tickets of an order for new ones in one step, also in a full hall.",
      "For example, '41 Adult 1 --units 2 --paid-by cash' gives an Adult for the second ticket of"
          + " order 41, and says what to collect or return."
    })
public final class ExchangeCommand extends ToyctlCommand {
  @Parameters(index = "0", paramLabel = "NUMBER", description = "Number of the order.")
  private long number;

  @Parameters(
      index = "1..*",
      arity = "2..*",
      paramLabel = "NAME QUANTITY ...",
      hideParamSyntax = true,
      description = "The new lines, such as: Adult 2 Child 1.")
  private List<String> words = new ArrayList<>();

  @Option(
      names = "--units",
      paramLabel = "UNIT",
      split = ",",
      required = true,
      description = "The old tickets, as 'toyctl ticket list' numbers them.")
  private List<Integer> units = new ArrayList<>();

  @Option(
      names = "--expected-difference",
      paramLabel = "AMOUNT",
      description = "Exchange only if the new total less the value of the old tickets is this.")
  private @Nullable String difference;

  @Option(
      names = "--paid-by",
      paramLabel = "LABEL",
      description = "How you settle the difference, such as cash or card. Needed unless it is 0.")
  private @Nullable String paidBy;

  @Option(
      names = "--even-if-used",
      description = "Also exchange tickets that were admitted. The new ones get in again.")
  private boolean evenIfUsed;

  @Mixin private final KeyOption key = new KeyOption();
  @Mixin private final ProofOption proof = new ProofOption();

  @Override
  public Integer call() throws IOException, InterruptedException {
    var request =
        new ExchangeRequest(
            units,
            CheckoutCommand.lines(words, "order exchange"),
            difference == null ? null : amount("--expected-difference", difference),
            paidBy,
            !evenIfUsed);
    String what = "order " + number;
    Exchange made =
        proof.send(
            context,
            number,
            key,
            (sales, meant) -> sales.tickets().exchange(number, meant, request, key.value()));
    output.outcome(made, () -> what + ": " + inWords(made));
    return ExitCode.OK;
  }

  private static String inWords(Exchange made) {
    int sign = made.difference().signum();
    return "exchanged %d, worth %s; %s\n\n%s"
        .formatted(
            made.cancellation().quantity(),
            made.cancellation().amount(),
            sign == 0
                ? "nothing to pay"
                : (sign > 0 ? "collect " : "return ") + made.difference().abs(),
            CheckoutCommand.withLines(made.checkout()));
  }
}
