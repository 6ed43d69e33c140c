package toystore.sell.cli.calloff;

import java.io.IOException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.protocol.api.Payout;
import toystore.sell.cli.checkout.ProofOption;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cli.order.KeyOption;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;

/** {@code toyctl order payout NUMBER} */
@Command(
    name = "payout",
    description = {
      "Shows what staff owe for an order after a refund, or records that they paid it.",
      "It also works for an archived order."
    })
public final class PayoutCommand extends ToyctlCommand {
  @Parameters(paramLabel = "NUMBER", description = "Number of the order.")
  private long number;

  @Option(
      names = "--paid-by",
      paramLabel = "LABEL",
      description = "Record that the buyer got all of it in this way, such as cash.")
  private @Nullable String paidBy;

  @Mixin private final KeyOption key = new KeyOption();
  @Mixin private final ProofOption proof = new ProofOption();

  @Override
  public Integer call() throws IOException, InterruptedException {
    String what = "order " + number;
    String label = paidBy;
    if (label != null) {
      Payout made =
          proof.send(
              context,
              number,
              key,
              (sales, meant) -> sales.tickets().payOut(number, meant, label, key.value()));
      output.outcome(made, () -> what + ": " + text(made));
    } else {
      Payout.Account account = sales(what, null, sales -> sales.tickets().payouts(number));
      String earlier =
          account.payouts().stream()
              .map(made -> "\n" + text(made) + " at " + made.time())
              .collect(Collectors.joining());
      output.data(account, () -> what + " is owed " + account.owed() + earlier);
    }
    return ExitCode.OK;
  }

  private static String text(Payout made) {
    return "paid out " + made.amount() + " by " + TextTable.printable(made.paidBy());
  }
}
