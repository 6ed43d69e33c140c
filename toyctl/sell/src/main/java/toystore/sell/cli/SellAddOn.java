package toystore.sell.cli;

import static toystore.toyctl.cli.usage.ListedCommand.Task.RUN;
import static toystore.toyctl.cli.usage.ListedCommand.Task.SELL;

import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import toystore.productfile.ProductCsv;
import toystore.productfile.StoreCurrency;
import toystore.sell.cli.calloff.PayoutCommand;
import toystore.sell.cli.checkout.CancelCommand;
import toystore.sell.cli.checkout.CheckoutCommand;
import toystore.sell.cli.checkout.ExchangeCommand;
import toystore.sell.cli.checkout.FeedCommand;
import toystore.sell.cli.checkout.OrderExportCommand;
import toystore.sell.cli.pool.PoolCommand;
import toystore.sell.cli.product.ProductCommand;
import toystore.sell.cli.productfile.ProductFileReader;
import toystore.sell.cli.report.ReportCommand;
import toystore.sell.cli.report.TakingsCommand;
import toystore.sell.cli.ticket.TicketCommand;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.ColumnsOption;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.HostZone;
import toystore.toyctl.cli.extension.AddOn;
import toystore.toyctl.cli.usage.ListedCommand;

/**
 * The toyctl add-on for selling. It provides the commands for sellers, and reads the product file
 * with which {@code toyctl up} fills a new store.
 */
public final class SellAddOn implements AddOn {
  @Override
  public List<ListedCommand> commands() {
    return List.of(
        RUN.command("rehearse", "Warm the store up for a rush", RehearseCommand.class),
        SELL.command("product", "Show, change, import and export products", ProductCommand.class),
        SELL.command(
            "pool", "Show and change stock that products share, such as a hall", PoolCommand.class),
        SELL.command(
            "checkout", "Reserve a basket, and confirm or release it", CheckoutCommand.class),
        SELL.command("ticket", "Show, replace and admit tickets", TicketCommand.class),
        SELL.command(
            "report", "Show units and money for each day and product", ReportCommand.class),
        SELL.command("takings", "Show a day's money by cash, card and shop", TakingsCommand.class),
        SELL.command("feed", "Print every change of checkouts and orders", FeedCommand.class));
  }

  @Override
  public List<Class<?>> subcommands(String command) {
    return command.equals("order")
        ? List.of(
            OrderExportCommand.class,
            CancelCommand.class,
            ExchangeCommand.class,
            PayoutCommand.class)
        : List.of();
  }

  @Override
  public Optional<String> firstProducts(
      CommandContext context, Path file, ColumnsOption columns, boolean isNewStore) {
    StoreConfig config = context.settings().load();
    // A new store refuses to start if the file has a time whose zone is ambiguous, or a price that
    // does not fit the store's currency. An existing store ignores the file, so both checks are
    // skipped for it.
    Supplier<ZoneId> zone =
        isNewStore ? () -> HostZone.forTypedTime(config.zone()) : config::zoneId;
    // The example toys of the distribution are only for trying the store out, so their prices are
    // accepted in every currency.
    boolean obeysCurrency = isNewStore && !file.equals(context.distribution().shippedCatalog());
    StoreCurrency currency =
        obeysCurrency ? new StoreCurrency(config::currency) : StoreCurrency.NONE;
    return Optional.of(
        ProductCsv.text(
            new ProductFileReader(columns, new ProductCsv.Store(zone, currency, !isNewStore))
                .firstProducts(file, config.zoneId(), context.output())));
  }
}
