package toystore.sell.cli.checkout;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.client.Sales;
import toystore.protocol.api.Refund;
import toystore.protocol.api.RefundRequest;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cli.order.KeyOption;
import toystore.toyctl.cli.order.RefundText;
import toystore.toyctl.cluster.ExitCode;

/** {@code toyctl order cancel NUMBER QUANTITY} */
@Command(
    name = "cancel",
    description = {
      "Takes back units of an order, or gives money back. The order itself never changes.",
      "For example, '41 2 --units 1,3 --restock' cancels two chosen tickets of order 41, and"
          + " '41 0 --amount 20' refunds 20.00 and leaves all tickets valid."
    })
public final class CancelCommand extends ToyctlCommand {
  @Parameters(index = "0", paramLabel = "NUMBER", description = "Number of the order.")
  private long number;

  @Parameters(
      index = "1",
      paramLabel = "QUANTITY",
      description = "Units to take back, or 0 with --amount.")
  private int quantity;

  @Option(names = "--restock", description = "The units can be bought again.")
  private boolean restock;

  @Option(
      names = "--no-restock",
      description = "The units are gone, for example because they are damaged.")
  private boolean noRestock;

  @Option(names = "--reason", paramLabel = "TEXT", description = "Why, for the record.")
  private @Nullable String reason;

  @Option(
      names = "--units",
      paramLabel = "UNIT",
      split = ",",
      description =
          "Which tickets, as many as QUANTITY (default: unused ones first, from the highest number"
              + " down).")
  private @Nullable List<Integer> units;

  @Option(
      names = "--if-unused",
      description = "Refuse if one of these tickets was ever admitted (the default).")
  private boolean ifUnused;

  @Option(names = "--even-if-used", description = "Also cancel tickets that were admitted.")
  private boolean evenIfUsed;

  @Option(
      names = "--amount",
      paramLabel = "AMOUNT",
      description = "The money that the buyer gets back (default: the value of the tickets).")
  private @Nullable String amount;

  @Option(
      names = "--no-pay-back",
      description = "The money is settled in another way, as in cash, so the shop pays nothing.")
  private boolean noPayBack;

  @Option(
      names = "--paid-by",
      paramLabel = "LABEL",
      description =
          "How you return the money yourself, such as cash or card. The shop pays nothing. Without it, the shop pays back what it took, and what staff took is owed.")
  private @Nullable String paidBy;

  @Option(
      names = "--once",
      paramLabel = "LABEL",
      description = "Refuse if anybody has cancelled or refunded this order with this label.")
  private @Nullable String once;

  @Mixin private final KeyOption key = new KeyOption();
  @Mixin private final ProofOption proof = new ProofOption();

  @Override
  public Integer call() throws IOException, InterruptedException {
    boolean onlyMoney = quantity == 0 && amount != null;
    if (restock == noRestock && (restock || !onlyMoney)) {
      throw usage("order cancel", "give either --restock or --no-restock");
    }
    if (ifUnused && evenIfUsed) {
      throw usage("order cancel", "give only one of --if-unused and --even-if-used");
    }
    BigDecimal money = amount == null ? null : amount("--amount", amount);
    Refund made = proof.send(context, number, key, (sales, meant) -> cancel(sales, meant, money));
    output.outcome(made, () -> "order " + number + ": " + RefundText.inWords(made));
    warnOfDebt(made.owed());
    return ExitCode.OK;
  }

  private void warnOfDebt(@Nullable BigDecimal owed) {
    if (owed != null && owed.signum() > 0) {
      output.warn(
          "the shop pays back only what it took; staff owe this buyer %s, and 'toyctl order payout %d --paid-by cash' records that it was paid"
              .formatted(owed, number));
    }
  }

  private Refund cancel(Sales sales, @Nullable String meant, @Nullable BigDecimal money)
      throws InterruptedException {
    boolean namesMoney = money != null || paidBy != null || noPayBack;
    if (units == null && !ifUnused && !evenIfUsed && once == null && !namesMoney) {
      // The user has given none of the options for tickets or money, so send a request body without
      // those fields. An earlier attempt with the same idempotency key may have sent this short
      // body, and the store refuses a repeated key with a different body.
      return sales.cancel(number, meant, quantity, restock, reason, key.value());
    }
    RefundRequest request =
        new RefundRequest(
            quantity,
            restock,
            reason,
            units,
            ifUnused || (quantity > 0 && !evenIfUsed),
            money,
            !noPayBack && paidBy == null,
            once,
            paidBy);
    return sales.tickets().refund(number, meant, request, key.value());
  }
}
