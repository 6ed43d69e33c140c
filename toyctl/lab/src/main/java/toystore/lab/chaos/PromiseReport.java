package toystore.lab.chaos;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.order.LoggedOrder;
import toystore.lab.check.AcknowledgedOrders;
import toystore.lab.check.CheckoutLedger;
import toystore.lab.check.ExchangeLedger;
import toystore.lab.check.PoolLedger;
import toystore.lab.check.TicketLedger;
import toystore.lab.check.WorkloadMonitor;
import toystore.protocol.api.Added;
import toystore.settings.StoreConfig;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.nodes.RowCursor;
import toystore.toyctl.cluster.verify.Verifier;
import toystore.toyctl.cluster.verify.VerifyReport;

/**
 * The results of checking the promises of the store. The promises and their numbers are listed in
 * docs/internals/correctness.md.
 *
 * @param ledger the comparison of the acknowledged orders with the order log
 * @param replicasEqual whether all replicas were running and contained the same rows (promise P4)
 * @param stockExact whether the stock matches the orders (promise P3)
 * @param findings descriptions of the first violations, including violations that clients observed
 * @param findingCount the number of all violations
 * @param sales the totals of the check of checkouts and the feed (promises P9 to P11), or null if
 *     that check did not run
 * @param pools the totals of the check of pools and queues (promises P12 and P13), or null if that
 *     check did not run
 * @param tickets the totals of the check of admissions and refunds (promise P14), or null if that
 *     check did not run
 * @param exchanges the totals of the check of exchanges (promise P16), or null if that check did
 *     not run
 */
public record PromiseReport(
    AcknowledgedOrders.Result ledger,
    boolean replicasEqual,
    boolean stockExact,
    List<String> findings,
    long findingCount,
    @Added CheckoutLedger.@Nullable Totals sales,
    @Added PoolLedger.@Nullable Totals pools,
    @Added TicketLedger.@Nullable Totals tickets,
    @Added ExchangeLedger.@Nullable Totals exchanges) {
  public PromiseReport {
    findings = List.copyOf(findings);
  }

  /** Creates a report for a run whose clients used no checkouts. */
  public PromiseReport(
      AcknowledgedOrders.Result ledger,
      boolean replicasEqual,
      boolean stockExact,
      List<String> findings,
      long findingCount) {
    this(ledger, replicasEqual, stockExact, findings, findingCount, null, null, null, null);
  }

  /** Returns a copy of this report with the totals of the given checks. */
  public PromiseReport with(
      CheckoutLedger.@Nullable Totals sales,
      PoolLedger.@Nullable Totals pools,
      TicketLedger.@Nullable Totals tickets,
      ExchangeLedger.@Nullable Totals exchanges) {
    return new PromiseReport(
        ledger,
        replicasEqual,
        stockExact,
        findings,
        findingCount,
        sales,
        pools,
        tickets,
        exchanges);
  }

  /** Returns whether all promises held. */
  public boolean holds() {
    return ledger.clean() && replicasEqual && stockExact && findingCount == 0;
  }

  /**
   * Compares the data of the store with the answers that clients received. All replicas must run.
   *
   * @param soleClients whether only the clients of this workload have ever bought products in the
   *     store
   * @param timeout the time limit of each step, such as reading a page of rows; see {@link
   *     Verifier}
   */
  public static PromiseReport of(
      StoreConfig config,
      NodeClient client,
      WorkloadMonitor monitor,
      boolean soleClients,
      Duration timeout)
      throws InterruptedException {
    // The audit expects to find every order that was acknowledged before its creation. The replicas
    // are read only up to the fence that the verifier appends to the order log, so create the audit
    // first. An audit that was created later could expect an order after the fence, and would
    // report that order as lost.
    AcknowledgedOrders.Audit audit = monitor.ledger().audit(soleClients);
    Verifier verifier = new Verifier(config, client, timeout);
    VerifyReport report = verifier.verify();
    List<String> findings = new ArrayList<>(verifier.findings());
    AcknowledgedOrders.Result ledger = audit(config, client, report, audit, timeout, findings);
    findings.addAll(monitor.violations().first());
    return new PromiseReport(
        ledger,
        report.replicas().stream().allMatch(r -> r.result() == VerifyReport.Result.EQUAL),
        !report.stock().isEmpty()
            && Stream.concat(report.stock().stream(), report.pools().stream())
                .allMatch(p -> Boolean.TRUE.equals(p.exact())),
        findings,
        monitor.violations().count() + verifier.findings().size());
  }

  private static AcknowledgedOrders.Result audit(
      StoreConfig config,
      NodeClient client,
      VerifyReport report,
      AcknowledgedOrders.Audit audit,
      Duration timeout,
      List<String> findings)
      throws InterruptedException {
    VerifyReport.Replica read =
        report.replicas().reversed().stream()
            .filter(replica -> replica.result() == VerifyReport.Result.EQUAL)
            .findFirst()
            .orElse(report.replicas().getLast());
    Long orders = read.orders();
    try {
      long first = client.archived(config.node(read.node()), timeout).count();
      audit.beginAt(first);
      RowCursor<LoggedOrder> log =
          client.orders(config.node(read.node()), first, requireNonNullElse(orders, 0L), timeout);
      for (long row = first; orders != null && row < orders; row++) {
        LoggedOrder order = log.next();
        if (order == null) {
          break;
        }
        audit.row(order);
      }
    } catch (IOException e) {
      findings.add("the log of " + read.node() + " cannot be read: " + ErrorText.reason(e));
    }
    return audit.finish();
  }

  /** Returns the results as text, for a terminal. */
  public String text() {
    return (sales == null ? "" : sales.text() + "\n")
        + (pools == null
            ? ""
            : "checked for P12 shared stock and P13 fair turns:\n" + pools.text().indent(2))
        + (tickets == null ? "" : "checked for P14 in once:\n" + tickets.text().indent(2))
        + (exchanges == null ? "" : "checked for P16 old or new:\n" + exchanges.text().indent(2))
        + String.format(
            Locale.ROOT,
            "orders: acknowledged %d, found %d, lost %d, duplicated %d, wrong %d, missing numbers %d\n"
                + "replicas equal: %s; stock exact: %s; violations: %d",
            ledger.acknowledged(),
            ledger.found(),
            ledger.lost(),
            ledger.duplicated(),
            ledger.wrong(),
            ledger.gaps(),
            replicasEqual ? "yes" : "NO",
            stockExact ? "yes" : "NO",
            findingCount);
  }
}
