package toystore.sell.cli.calloff;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.client.Sales;
import toystore.client.StoreException;
import toystore.internal.text.ProductName;
import toystore.internal.time.Deadline;
import toystore.protocol.api.CallOff;
import toystore.protocol.api.CallOffRequest;
import toystore.protocol.api.CallOffState;
import toystore.protocol.api.Pool;
import toystore.sell.cli.setup.PoolReader;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.Plural;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.StoreCalls;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;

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
public final class CallOffCommand extends ToyctlCommand {
  private static final String REPEAT = "repeat the command, which refunds no order twice";

  private final Set<String> warned = new HashSet<>();

  /** Whether the call-off was already complete before this command started. */
  private boolean wasDone;

  @Parameters(paramLabel = "NAME", description = "Name of the pool.")
  private String name = "";

  @Mixin private final RefundChoices choices = new RefundChoices();

  @Option(names = "--dry-run", description = "Show what would happen, and change nothing.")
  private boolean dryRun;

  @Option(names = "--yes", description = "Do not ask first.")
  private boolean yes;

  @Override
  public Integer call() throws IOException, InterruptedException {
    name = ProductName.canonical(name);
    var _ = request(true); // Rejects invalid options before the preview is requested.
    StoreConfig config = context.settings().load(OWN_PORTS);
    StoreCalls store = context.clients().store(config);
    String what = PoolReader.what(name);
    Duration timeout = context.timeout();

    CallOff preview = store.sales(what, null, timeout, this::preview);
    if (!approve(CalledOff.since(preview, preview, wasDone))) {
      return ExitCode.OK;
    }

    // The call-off must wait until no units of the pool are held, because held units may still
    // become orders. If a hold stays open, the catalog asks the order replicas for its outcome, but
    // only after the time in the setting catalog.doubt-after. So allow that time in addition to the
    // normal timeout.
    Duration patience = config.catalog().doubtAfter().plus(timeout);
    context.interruption().interruptThisThread();
    CallOff last =
        store.repeatingReads().sales(what, REPEAT, timeout, sales -> run(sales, preview, patience));
    warnOf(last);
    report(CalledOff.since(preview, last, wasDone));
    if (!last.done()) {
      throw new ToyctlException(
          ExitCode.TIMED_OUT,
          what,
          Plural.of(last.held(), "unit is", "units are")
              + " still held, and may become orders; "
              + REPEAT,
          "toyctl status");
    }
    return ExitCode.OK;
  }

  private CallOffRequest request(boolean isPreview) {
    return choices.request(isPreview, context.clients().currency());
  }

  private CallOff preview(Sales sales) throws InterruptedException {
    Pool pool = PoolReader.readUnlessRetired(sales, name);
    wasDone = pool != null && pool.calledOff() == CallOffState.DONE;
    output.describeProgress(() -> "searching the orders of the pool");
    CallOff preview;
    do {
      preview = sales.callOff(name, request(true));
    } while (!preview.done());
    warnOf(preview);
    return preview;
  }

  private void warnOf(CallOff answer) {
    answer.warnings().stream()
        .filter(warned::add)
        .map(sentence -> "warning: " + TextTable.printable(sentence))
        .forEach(output::warn);
  }

  /**
   * Shows the preview, and asks the seller for confirmation unless {@code --yes} was given. Returns
   * false for a dry run, and true if the call-off may begin.
   *
   * @throws ToyctlException if the seller has not chosen for every product whether to cancel its
   *     tickets or to refund an amount, or if the seller does not confirm
   */
  private boolean approve(CalledOff preview) throws IOException, InterruptedException {
    String open =
        preview.products().stream()
            .filter(row -> row.choice() == null)
            .map(row -> TextTable.printable(row.name()))
            .collect(Collectors.joining("; "));
    String effects =
        "closes the %s, releases %s, %sand refunds %s"
            .formatted(
                PoolReader.what(name),
                preview.reservations(),
                preview.waiting() == 0
                    ? ""
                    : "ends "
                        + Plural.of(preview.waiting(), "waiting checkout, ", "waiting checkouts, "),
                preview.inWords());
    if (preview.free().signum() > 0) {
      output.warn(
          "of all refunds for this pool, " + preview.free() + " were free; nobody pays that back");
    }
    if (dryRun) {
      output.data(preview, () -> preview.table() + "\nwithout --dry-run, the command " + effects);
      if (!open.isEmpty()) {
        output.warn("choose --cancel or --refund for " + open);
      }
      return false;
    }
    if (output.isVerbose()) {
      output.data(preview.products(), preview::table);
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

  /**
   * Asks the seller to confirm the call-off. Without a terminal it fails instead of skipping the
   * question, because refunds cannot be undone.
   */
  private void confirm(String effects) throws IOException, InterruptedException {
    String withoutQuestion = context.invocation().withOption("--yes");
    if (!output.canAsk()) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "no confirmation",
          "there is no terminal to ask, and nothing was changed. The command " + effects,
          withoutQuestion);
    }
    if (!output.confirm("This " + effects + ".\nCall it off?", withoutQuestion)) {
      throw new ToyctlException(
          ExitCode.FAILED, PoolReader.what(name), "nothing was changed", "toyctl pool list");
    }
  }

  /**
   * Repeats the call-off request until the store reports that the call-off is done, and returns the
   * last answer. Gives up earlier if units are still held and no further order has been refunded
   * for the time {@code patience}.
   */
  private CallOff run(Sales sales, CallOff preview, Duration patience) throws InterruptedException {
    output.describeProgress(() -> "calling off the " + PoolReader.what(name));
    long expected = CalledOff.since(preview, preview, wasDone).orders();
    Deadline stalled = Deadline.in(patience);
    CalledOff reached = null;
    CallOffRequest request = request(false);
    try {
      while (true) {
        CallOff answer = sales.callOff(name, request);
        request = request.after(answer);
        CalledOff now = CalledOff.since(preview, answer, wasDone);
        // Count an answer as progress only if it reports more refunded orders than all earlier
        // answers. The reported number can drop, because a new leader of the order replicas starts
        // counting again from zero.
        if (!answer.done() && now.orders() > (reached == null ? 0 : reached.orders())) {
          reached = now;
          stalled = Deadline.in(patience);
          output.progress("refunded " + now.inWords() + " of " + expected);
        } else if (answer.done() || (answer.held() > 0 && stalled.passed())) {
          return answer;
        }
      }
    } catch (StoreException | InterruptedException e) {
      if (reached != null) {
        output.warn("so far, this command has refunded at least " + reached.inWords());
      }
      if (e instanceof StoreException refused && refused.status() == 400) {
        // The store accepted the same arguments for the preview. So this is not a usage error: the
        // store's data have changed since the preview.
        throw new ToyctlException(
            ExitCode.FAILED,
            PoolReader.what(name),
            ErrorText.reason(refused),
            "toyctl pool call-off --help",
            e);
      }
      throw e;
    }
  }

  private void report(CalledOff result) {
    output.outcome(
        result,
        () ->
            "called off the %s: released %s, and refunded %s"
                .formatted(PoolReader.what(name), result.reservations(), result.inWords()));
    if (result.byHand().signum() > 0) {
      output.warn(
          "of all refunds for this pool, "
              + result.byHand()
              + " were paid at the counter or by an exchange; return that money yourself"
              + (result.owed().signum() > 0 ? ", and record it with 'toyctl order payout'" : ""));
    }
  }
}
