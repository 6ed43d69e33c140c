package toystore.sell.cli.checkout;

import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import toystore.client.Page;
import toystore.client.ToyStore;
import toystore.productfile.CsvForm;
import toystore.protocol.api.Order;
import toystore.sell.cli.checkout.ExportedOrders.Row;
import toystore.toyctl.cli.context.DataText;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cli.order.OrderCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ParallelTasks;
import toystore.toyctl.cluster.StoreCalls;

/** {@code toyctl order export} */
@Command(
    name = "export",
    description = {
      "Prints all orders that are not archived, as comma-separated values unless --output"
          + " selects another format.",
      "Each order has its price, time, checkout, customer, reference, cancelled units, label of"
          + " payment, exchanged order, and the revenue, refunded and net amounts.",
      "For the money of each day, use 'toyctl report --bookings'.",
      "The time limit of --timeout applies to each 1000 orders."
    })
public final class OrderExportCommand extends ToyctlCommand {
  @Option(
      names = "--after",
      paramLabel = "NUMBER",
      description = "Print only orders whose number is higher than NUMBER.")
  private @Nullable Long after;

  @Override
  public Integer call() throws InterruptedException {
    StoreCalls store = context.clients().store();
    OrderCommand.warnOfRestores(context, store, after);
    return store.call("order export", null, context.timeout(), this::print);
  }

  private int print(ToyStore store) throws InterruptedException {
    ExportedOrders rows = new ExportedOrders(store, output::warn);
    Page<Row> page = rows.page(after != null ? after : lastArchived(store));
    boolean first = true;
    while (page != null) {
      Future<Page<Row>> next = readAhead(rows, page.next());
      List<Row> orders = page.items();
      boolean header = first;
      if (!orders.isEmpty()
          && !output.elements(orders, header, () -> DataText.csv(orders, header, CsvForm.COMMAS))) {
        return ExitCode.OK;
      }
      first &= orders.isEmpty();
      page = next == null ? null : ParallelTasks.resultOf(next);
    }
    if (first) {
      output.noElements(Row.class, true);
    }
    return ExitCode.OK;
  }

  /**
   * Starts fetching the next page in the background, so that the store reads it while this command
   * prints the current page. Returns null if there is no next page.
   */
  private static @Nullable Future<Page<Row>> readAhead(
      ExportedOrders rows, @Nullable String after) {
    if (after == null) {
      return null;
    }
    FutureTask<Page<Row>> page = new FutureTask<>(() -> rows.page(Long.parseLong(after)));
    Thread.startVirtualThread(page);
    return page;
  }

  private long lastArchived(ToyStore store) throws InterruptedException {
    long oldest = store.orders(null, 1).stream().mapToLong(Order::number).findFirst().orElse(0);
    if (oldest > 0) {
      output.warn("the orders before " + oldest + " are archived");
    }
    return oldest - 1;
  }
}
