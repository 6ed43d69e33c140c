package toystore.toyctl.cli.calloff;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.client.Sales;
import toystore.config.StoreConfig;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Pool;
import toystore.protocol.api.ProductName;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.CommandOutput;
import toystore.toyctl.cli.context.Plural;
import toystore.toyctl.cli.order.AmountGuard;
import toystore.toyctl.cli.terms.PoolReader;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ThrowingStoreClient;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.verify.StockReader;

/** {@code toyctl pool call-off NAME} */
@Command(
    name = "call-off",
    description = {
      "Calls an event off: closes its pool, releases its reservations, and refunds its orders.",
      "Each product of the pool needs a choice, as in 'Friday --refund Pass=20 --cancel-others'."
          + " The command shows what will happen, and asks. Waiting checkouts expire, late payments"
          + " are refused, and a reservation is released with all its lines.",
      "Anybody can repeat the command, or continue in the box office. No order is refunded twice."
    })
public final class CallOffCommand implements Callable<Integer> {
  private static final String REPEAT = "repeat the command, which refunds no order twice";

  private final CommandContext context;

  @Parameters(paramLabel = "NAME", description = "Name of the pool.")
  private String name = "";

  @Mixin private final RefundChoices.Options options = new RefundChoices.Options();

  @Option(names = "--dry-run", description = "Show what would happen, and change nothing.")
  private boolean dryRun;

  @Option(names = "--yes", description = "Do not ask first.")
  private boolean yes;

  public CallOffCommand(CommandContext context) {
    this.context = context;
  }

  /**
   * The JSON output: what has happened, or in a dry run what would.
   *
   * @param released the number of reservations
   * @param waiting the checkouts that waited in the pool's queue
   * @param byHand the money, with that of earlier attempts, for which the shop has no payment
   */
  record CalledOff(
      String pool,
      boolean dryRun,
      int released,
      long waiting,
      long orders,
      BigDecimal amount,
      BigDecimal byHand,
      List<RefundSums.Row> products) {}

  /** What was found before any change. */
  private record Preview(RefundSums sums, int reservations, long waiting) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    name = ProductName.canonical(name);
    RefundChoices choices = options.read();
    StoreConfig config = context.settings(OWN_PORTS);
    ThrowingStoreClient store = context.store(config);
    StockReader catalog = new StockReader(config, context.nodeClient(config));
    String what = PoolReader.what(name);
    Duration timeout = context.timeout();

    long waiting = store.sales(what, null, timeout, sales -> checkStore(sales, choices));
    ThrowingStoreClient patient = store.repeatingReads();
    Preview preview =
        patient.sales(what, null, timeout, sales -> preview(sales, catalog, choices, waiting));
    if (!approve(preview, choices)) {
      return ExitCode.OK;
    }

    // The catalog may wait for doubt-after before it asks what has become of held units.
    Duration patience = config.catalog().doubtAfter().plus(timeout);
    context.interruption().interruptThisThread();
    return patient.sales(
        what,
        REPEAT,
        timeout,
        sales -> {
          SaleEnd end = new SaleEnd(sales, catalog, name, timeout);
          end.close(store);
          context.output().progress("the pool is closed; releasing its reservations");
          long undecided = end.releaseAll(patience);
          end.released().forEach(this::warnOfExchange);
          RefundSums sums = new RefundSums(choices, end.products());
          refund(new PoolRefunds(sales, name, choices), sums, preview);
          report(sums, end.released().size(), waiting);
          requireComplete(sums, undecided);
          return ExitCode.OK;
        });
  }

  /** Fails unless the store can refund as chosen. Returns the length of the pool's queue. */
  private long checkStore(Sales sales, RefundChoices choices) throws InterruptedException {
    Pool pool = PoolReader.readUnlessRetired(sales, name);
    AmountGuard.check(sales, choices.hasAmounts() ? "--refund" : null);
    return pool == null ? 0 : pool.waiting();
  }

  private Preview preview(Sales sales, StockReader catalog, RefundChoices choices, long waiting)
      throws InterruptedException {
    SaleEnd end = new SaleEnd(sales, catalog, name, context.timeout());
    Map<String, List<String>> products = end.products();
    RefundSums sums = new RefundSums(choices, products);
    context.output().describeProgress(() -> "found " + sums.inWords());
    PoolRefunds refunds = new PoolRefunds(sales, name, choices);
    refunds.run(false, sums, () -> {});
    refunds.warnings().forEach(context.output()::warn);
    return new Preview(sums, end.reservations(products.keySet()).size(), waiting);
  }

  /** Shows the preview. Returns false after a dry run, and fails unless the seller agrees. */
  private boolean approve(Preview preview, RefundChoices choices)
      throws IOException, InterruptedException {
    CommandOutput output = context.output();
    RefundSums sums = preview.sums();
    choices.requireOnly(sums.rows().stream().map(RefundSums.Row::name).toList());
    String open = namesOf(sums.rows().stream().filter(row -> row.choice() == null).toList());
    String effects =
        "closes the %s, releases %s, %sand refunds %s"
            .formatted(
                PoolReader.what(name),
                reservations(preview.reservations()),
                preview.waiting() == 0
                    ? ""
                    : "ends "
                        + Plural.of(preview.waiting(), "waiting checkout, ", "waiting checkouts, "),
                sums.inWords());
    if (dryRun) {
      output.data(
          calledOff(sums, preview.reservations(), preview.waiting()),
          () -> sums.table() + "\nwithout --dry-run, the command " + effects);
      if (!open.isEmpty()) {
        output.warn("choose --cancel or --refund for " + open);
      }
      return false;
    }
    if (output.isVerbose()) {
      output.data(sums.rows(), sums::table);
    }
    if (!open.isEmpty()) {
      throw new ToyctlException(
          ExitCode.USAGE,
          PoolReader.what(name),
          "choose --cancel or --refund for " + open + "; nothing was changed",
          "toyctl pool call-off --help");
    }
    if (!yes) {
      confirm(effects);
    }
    return true;
  }

  /** No refund can be undone, so the question is never skipped for lack of a terminal. */
  private void confirm(String effects) throws IOException, InterruptedException {
    String withoutQuestion = context.withOption("--yes");
    if (!context.output().canAsk()) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "no confirmation",
          "there is no terminal to ask, and nothing was changed. The command " + effects,
          withoutQuestion);
    }
    if (!context.output().confirm("This " + effects + ".\nCall it off?", withoutQuestion)) {
      throw new ToyctlException(
          ExitCode.FAILED, PoolReader.what(name), "nothing was changed", "toyctl pool list");
    }
  }

  private void warnOfExchange(Checkout checkout) {
    String reference = checkout.reference();
    if (reference != null && OfficeReferences.isExchange(reference)) {
      context
          .output()
          .warn(
              "the unfinished "
                  + TextTable.printable(reference)
                  + " was released; if its old tickets are cancelled, you owe their price");
    }
  }

  private void refund(PoolRefunds refunds, RefundSums sums, Preview preview)
      throws InterruptedException {
    CommandOutput output = context.output();
    Supplier<String> done = () -> "refunded " + sums.inWords() + " of " + preview.sums().orders();
    output.describeProgress(done);
    try {
      refunds.run(true, sums, () -> output.progress(done.get()));
    } catch (RuntimeException | InterruptedException e) {
      output.warn("so far, this command has refunded at least " + sums.inWords());
      throw e;
    }
  }

  private void report(RefundSums sums, int released, long waiting) {
    context
        .output()
        .outcome(
            calledOff(sums, released, waiting),
            () ->
                "called off the %s: released %s, and refunded %s"
                    .formatted(PoolReader.what(name), reservations(released), sums.inWords()));
    if (sums.byHand().signum() > 0) {
      context
          .output()
          .warn(
              "of all refunds for this pool, "
                  + sums.byHand()
                  + " were paid at the counter or by an exchange; return that money yourself");
    }
  }

  private void requireComplete(RefundSums sums, long undecided) {
    String late =
        namesOf(
            sums.rows().stream().filter(row -> row.choice() == null && row.orders() > 0).toList());
    if (!late.isEmpty()) {
      throw new ToyctlException(
          ExitCode.FAILED,
          PoolReader.what(name),
          "orders of " + late + " came meanwhile, and got no refund; add a choice, and " + REPEAT,
          "toyctl pool call-off --help");
    }
    if (undecided > 0) {
      throw new ToyctlException(
          ExitCode.TIMED_OUT,
          PoolReader.what(name),
          Plural.of(undecided, "unit is", "units are")
              + " still held, or reserved through a product that has left the pool, and may become"
              + " orders; release such checkouts, and "
              + REPEAT,
          "toyctl checkout list");
    }
  }

  private CalledOff calledOff(RefundSums sums, int released, long waiting) {
    return new CalledOff(
        name, dryRun, released, waiting, sums.orders(), sums.amount(), sums.byHand(), sums.rows());
  }

  private static String reservations(int count) {
    return Plural.of(count, "reservation", "reservations");
  }

  private static String namesOf(List<RefundSums.Row> rows) {
    return rows.stream()
        .map(row -> TextTable.printable(row.name()))
        .collect(Collectors.joining("; "));
  }
}
