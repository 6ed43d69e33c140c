package toystore.sell.cli;

import static toystore.toyctl.cli.usage.ListedCommand.Task.RUN;
import static toystore.toyctl.cli.usage.ListedCommand.Task.SELL;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import toystore.productfile.ProductCsv;
import toystore.sell.cli.calloff.PayoutCommand;
import toystore.sell.cli.checkout.CancelCommand;
import toystore.sell.cli.checkout.CheckoutCommand;
import toystore.sell.cli.checkout.ExchangeCommand;
import toystore.sell.cli.checkout.FeedCommand;
import toystore.sell.cli.checkout.OrderExportCommand;
import toystore.sell.cli.pool.PoolCommand;
import toystore.sell.cli.product.ProductChangeCommands;
import toystore.sell.cli.product.ProductCommand;
import toystore.sell.cli.product.StockCommands;
import toystore.sell.cli.productfile.ProductFileCommands;
import toystore.sell.cli.productfile.ProductFileReader;
import toystore.sell.cli.report.ReportCommand;
import toystore.sell.cli.report.TakingsCommand;
import toystore.sell.cli.ticket.TicketCommand;
import toystore.toyctl.cli.context.ColumnsOption;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.extension.AddOn;
import toystore.toyctl.cli.usage.ListedCommand;

/** The commands of sellers, and the reader of product files. */
public final class SellAddOn implements AddOn {
  @Override
  public List<ListedCommand> commands(CommandContext context) {
    return List.of(
        RUN.command("rehearse", "Warm the store up for a rush", () -> new RehearseCommand(context)),
        SELL.command(
            "product",
            "Show, change, import and export products",
            () ->
                new CommandLine(new ProductCommand())
                    .addSubcommand(new ProductCommand.ListCommand(context))
                    .addSubcommand(new ProductCommand.GetCommand(context))
                    .addSubcommand(new ProductChangeCommands.AddCommand(context))
                    .addSubcommand(new ProductChangeCommands.PriceCommand(context))
                    .addSubcommand(new ProductChangeCommands.RestockCommand(context))
                    .addSubcommand(new StockCommands.SetCommand(context))
                    .addSubcommand(new StockCommands.AdjustCommand(context))
                    .addSubcommand(new StockCommands.CountCommand(context))
                    .addSubcommand(new ProductChangeCommands.RetireCommand(context))
                    .addSubcommand(new ProductFileCommands.ImportCommand(context))
                    .addSubcommand(new ProductFileCommands.ExportCommand(context))
                    .addSubcommand(new ProductChangeCommands.HistoryCommand(context))),
        SELL.command(
            "pool",
            "Show and change stock that products share, such as a hall",
            () -> PoolCommand.withSubcommands(context)),
        SELL.command(
            "checkout",
            "Reserve a basket, and confirm or release it",
            () -> CheckoutCommand.withSubcommands(context)),
        SELL.command(
            "ticket",
            "Show, replace and admit tickets",
            () -> TicketCommand.withSubcommands(context)),
        SELL.command(
            "report",
            "Show units and money for each day and product",
            () -> new ReportCommand(context)),
        SELL.command(
            "takings",
            "Show a day's money by cash, card and shop",
            () -> new TakingsCommand(context)),
        SELL.command(
            "feed", "Print every change of checkouts and orders", () -> new FeedCommand(context)));
  }

  @Override
  public List<Object> subcommands(CommandContext context, String command) {
    return command.equals("order")
        ? List.of(
            new OrderExportCommand(context),
            new CancelCommand(context),
            new ExchangeCommand(context),
            new PayoutCommand(context))
        : List.of();
  }

  @Override
  public Optional<String> firstProducts(
      CommandContext context, Path file, ColumnsOption columns, boolean isNewStore) {
    return Optional.of(
        ProductCsv.text(
            new ProductFileReader(columns).firstProducts(file, isNewStore, context.output())));
  }
}
