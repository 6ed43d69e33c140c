package toystore.toyctl.cli.checkout;

import org.jspecify.annotations.Nullable;
import toystore.client.Sales;
import toystore.client.StoreException;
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
    if (!allowsAmounts(sales) && option != null) {
      throw new ToyctlException(
          ExitCode.FAILED,
          option,
          "this store began with an earlier release, whose shop may ignore amount and pay_back, and"
              + " pay the price of each cancelled unit; nothing was changed. Once all programs"
              + " that pay refunds obey both, set office.amounts: true, and restart the front ends",
          "toyctl config show");
    }
  }

  private static boolean allowsAmounts(Sales sales) throws InterruptedException {
    try {
      return sales.tickets().allowsAmounts();
    } catch (StoreException e) {
      throw e.status() == 404 ? olderFrontEnd(e) : e;
    }
  }

  /** The error for a front end that lacks a route. */
  public static ToyctlException olderFrontEnd(StoreException e) {
    return new ToyctlException(
        ExitCode.FAILED,
        "front end",
        "it runs an older version, which does not know these refunds; nothing was changed",
        "toyctl restart --rolling",
        e);
  }
}
