package toystore.sell.cli.checkout;

import static toystore.toyctl.cli.order.OrderCommand.PAGE;

import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import toystore.productfile.CsvForm;
import toystore.protocol.api.Order;
import toystore.sell.cli.checkout.ExportedOrders.Row;
import toystore.toyctl.cli.context.DataText;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cli.order.OrderCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ThrowingStoreClient;

/** {@code toyctl order export} */
@Command(
    name = "export",
    description = {
      "Prints all orders that are not archived, as comma-separated values unless --output"
          + " selects another format.",
      "Quantities include cancelled units; --full shows how many these are.",
      "For the money of each day, use 'toyctl report --bookings'.",
      "The time limit of --timeout applies to each 1000 orders."
    })
public final class OrderExportCommand extends ToyctlCommand {
  @Option(
      names = "--after",
      paramLabel = "NUMBER",
      description = "Print only orders whose number is higher than NUMBER.")
  private @Nullable Long after;

  @Option(
      names = "--full",
      description =
          "Add the price, the time, the checkout, the customer, the reference, the cancelled units,"
              + " how it was paid, the exchanged order, and the revenue, refunded and net amounts.")
  private boolean full;

  @Override
  public Integer call() throws InterruptedException {
    ThrowingStoreClient store = context.clients().store();
    OrderCommand.warnOfRestores(context, store, after);
    return store.sales(
        "order export",
        null,
        context.timeout(),
        sales -> print(store, new ExportedOrders(sales, output::warn)));
  }

  private int print(ThrowingStoreClient store, ExportedOrders rows) throws InterruptedException {
    Long last = after;
    boolean first = true;
    List<?> page;
    do {
      page = full ? rows.page(last, PAGE) : store.orders(last, PAGE, context.timeout());
      if (page.isEmpty()) {
        if (first) {
          output.noElements(full ? Row.class : Order.class, true);
        }
        break;
      }
      if (last == null && number(page.getFirst()) > 0) {
        output.warn("the orders before " + number(page.getFirst()) + " are archived");
      }
      last = number(page.getLast());
      List<?> orders = page;
      boolean header = first;
      if (!output.elements(orders, header, () -> DataText.csv(orders, header, CsvForm.COMMAS))) {
        break;
      }
      first = false;
    } while (page.size() == PAGE);
    return ExitCode.OK;
  }

  private static long number(Object order) {
    return order instanceof Row row ? row.number() : ((Order) order).number();
  }
}
