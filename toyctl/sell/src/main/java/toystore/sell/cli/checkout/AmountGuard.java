package toystore.sell.cli.checkout;

import org.jspecify.annotations.Nullable;
import toystore.client.Sales;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/** Refuses the refunds that a shop from before amounts would pay wrongly. */
public final class AmountGuard {
  private AmountGuard() {}

  /**
   * Returns if the store knows the refunds of tickets.
   *
   * @param option the option that asks for another sum than the price, or null if none does
   */
  public static void check(Sales sales, @Nullable String option) throws InterruptedException {
    if (!sales.tickets().allowsAmounts() && option != null) {
      throw new ToyctlException(
          ExitCode.FAILED,
          option,
          "this store began with an earlier release, whose shop may ignore amount and pay_back, and"
              + " pay the price of each cancelled unit; nothing was changed. Once all programs"
              + " that pay refunds obey both, set office.amounts: true, and restart the front ends",
          "toyctl config show");
    }
  }
}
