package toystore.sell.cli.pool;

import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.client.Sales;
import toystore.internal.stored.catalog.Description;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.catalog.Unlimited;
import toystore.protocol.api.ChangedProduct;
import toystore.protocol.api.Pool;
import toystore.protocol.api.ProductChange;
import toystore.sell.cli.calloff.CallOffCommand;
import toystore.sell.cli.product.ProductChangeCommands;
import toystore.sell.cli.product.ProductChangeCommands.ChangeCommand;
import toystore.sell.cli.product.StockCommands;
import toystore.sell.cli.setup.DescriptionOptions;
import toystore.sell.cli.setup.PoolReader;
import toystore.sell.cli.setup.QuantityConverter;
import toystore.sell.cli.setup.SetupWords;
import toystore.sell.cli.setup.TimeOptions;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cli.context.WatchOption;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;

/** {@code toyctl pool …} */
@Command(
    name = "pool",
    description =
        "Shows and changes pools: stock that products share, such as the seats of a hall.",
    synopsisSubcommandLabel =
        "(list | get | add | set | restock | adjust | count | retire | draw | call-off)",
    subcommands = {
      PoolCommand.ListCommand.class,
      PoolCommand.GetCommand.class,
      PoolCommand.AddCommand.class,
      PoolCommand.SetCommand.class,
      PoolCommand.RestockPoolCommand.class,
      PoolCommand.AdjustPoolCommand.class,
      PoolCommand.CountPoolCommand.class,
      PoolCommand.RetirePoolCommand.class,
      DrawCommand.class,
      CallOffCommand.class
    })
public final class PoolCommand {

  private static String table(List<Pool> pools, ZoneId zone) {
    String[] header = {
      "NAME",
      "STATE",
      "FREE",
      "RESERVED",
      "SOLD",
      "LIMIT",
      "QUEUE",
      "WAITING",
      "PACE",
      "OPENS",
      "CLOSES",
      "VERSION",
      "DESCRIPTION"
    };
    boolean plain = pools.stream().map(SetupWords::description).allMatch(Description.NONE::equals);
    int columns = header.length - (plain ? 1 : 0);
    TextTable table = new TextTable(Arrays.copyOf(header, columns));
    for (Pool p : pools) {
      @Nullable Object[] cells = {
        p.name(),
        p.calledOff() == null ? p.state() : p.state() + " (call-off " + p.calledOff() + ")",
        Unlimited.shown(p.quantity()),
        p.reserved(),
        p.sold(),
        p.limit() == 0 ? null : p.limit(),
        p.queue() ? "yes" : "no",
        p.waiting(),
        p.pace() == 0 ? null : p.pace(),
        SetupWords.local(p.opensAt(), zone),
        SetupWords.local(p.closesAt(), zone),
        p.version(),
        SetupWords.cell(SetupWords.description(p), zone)
      };
      table.row(Arrays.copyOf(cells, columns));
    }
    return table.render();
  }

  /** {@code toyctl pool list} */
  @Command(name = "list", description = "Lists all pools, with their units, sale times and queues.")
  static final class ListCommand extends ToyctlCommand {
    @Mixin private final WatchOption watch = new WatchOption();

    @Override
    public Integer call() throws Exception {
      return watch.repeat(context, this::list);
    }

    private int list() throws InterruptedException {
      List<Pool> pools = sales("pool", null, Sales::pools);
      output.rows(Pool.class, pools, () -> table(pools, context.clients().shownZone()));
      return ExitCode.OK;
    }
  }

  /** {@code toyctl pool get NAME} */
  @Command(name = "get", description = "Shows one pool.")
  static final class GetCommand extends ToyctlCommand {
    @Parameters(paramLabel = "NAME", description = "Name of the pool.")
    private String name = "";

    @Override
    public Integer call() throws InterruptedException {
      Pool pool = PoolReader.read(context, name);
      output.data(pool, () -> table(List.of(pool), context.clients().shownZone()));
      return ExitCode.OK;
    }
  }

  /** The base class of {@code pool add} and {@code pool set}, with the options that both have. */
  abstract static class WithRules extends ChangeCommand {
    @Option(
        names = "--limit",
        paramLabel = "N",
        description =
            "The most units for one customer, over all products of the pool; 0 for any number.")
    private @Nullable Long limit;

    @Mixin private final TimeOptions times = new TimeOptions();

    @Mixin private final DescriptionOptions.OfPool described = new DescriptionOptions.OfPool();

    @Option(
        names = "--queue",
        description =
            "Let checkouts wait. Those that enter before the opening are ordered by a draw.")
    private boolean queue;

    @Option(names = "--no-queue", description = "Have no queue. All waiting checkouts expire.")
    private boolean noQueue;

    @Option(
        names = "--pace",
        paramLabel = "N",
        description = "The most turns in a minute, or 0 for any number.")
    private @Nullable Integer pace;

    @Option(
        names = "--allow-oversell",
        description =
            "Accept the risk for which the store has refused this set-up, such as the old tickets of a retired pool.")
    private boolean allowOversell;

    ProductChange withOptions(ProductChange change) {
      return SetupWords.withRules(change, null, limit, allowOversell);
    }

    @Override
    protected SetupChange setup() {
      if (queue && noQueue) {
        throw new ToyctlException(
            ExitCode.USAGE,
            "--queue",
            "cannot be combined with --no-queue",
            "toyctl pool set --help");
      }
      return times
          .setup(null, (queue || noQueue) ? queue : null, pace, context.clients()::typedZone)
          .with(described.change(context.clients()::typedZone));
    }
  }

  /** {@code toyctl pool add NAME} */
  @Command(
      name = "add",
      description = "Adds a pool, or uses a retired one again. Products join it with --uses.")
  static final class AddCommand extends WithRules {
    @Option(
        names = "--quantity",
        required = true,
        paramLabel = "N|unlimited",
        converter = QuantityConverter.class,
        description =
            "Free units of the pool. An unlimited pool only has a limit, times and a queue.")
    private long quantity;

    AddCommand() {
      subject = Subject.NEW_POOL;
    }

    @Override
    protected ProductChange change(String name) {
      return withOptions(ProductChange.addPool(name, quantity));
    }

    @Override
    protected List<String> warnings(ChangedProduct pool) {
      return warningsOfAdd(pool);
    }
  }

  /** {@code toyctl pool set NAME} */
  @Command(
      name = "set",
      description = "Sets the limit, sale times, queue, pace or description of a pool.")
  static final class SetCommand extends WithRules {
    SetCommand() {
      subject = Subject.POOL;
    }

    @Override
    protected ProductChange change(String name) {
      ProductChange change = withOptions(ProductChange.set(name));
      if (change.limit() == null && setup().equals(SetupChange.NONE)) {
        throw usage("pool set", "no option says what to set");
      }
      return change;
    }
  }

  /** {@code toyctl pool restock NAME} */
  @Command(name = "restock", description = "Adds units to a pool.")
  static final class RestockPoolCommand extends ProductChangeCommands.RestockCommand {
    RestockPoolCommand() {
      subject = Subject.POOL;
    }
  }

  /** {@code toyctl pool adjust NAME} */
  @Command(
      name = "adjust",
      description = "Corrects the free units of a pool. Never takes reserved or sold units.")
  static final class AdjustPoolCommand extends StockCommands.AdjustCommand {
    AdjustPoolCommand() {
      subject = Subject.POOL;
    }
  }

  /** {@code toyctl pool count NAME} */
  @Command(
      name = "count",
      description =
          "Sets the free units of a pool, unless it has changed since you began to count.")
  static final class CountPoolCommand extends StockCommands.CountCommand {
    CountPoolCommand() {
      subject = Subject.POOL;
    }
  }

  /** {@code toyctl pool retire NAME} */
  @Command(
      name = "retire",
      description = "Retires a pool that no product on sale uses. To use it again, add it again.")
  static final class RetirePoolCommand extends ProductChangeCommands.RetireCommand {
    RetirePoolCommand() {
      subject = Subject.POOL;
    }
  }
}
