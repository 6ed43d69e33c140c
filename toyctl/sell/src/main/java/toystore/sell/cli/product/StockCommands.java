package toystore.sell.cli.product;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.internal.stored.catalog.SetupChange;
import toystore.productfile.UsesText;
import toystore.protocol.api.Product;
import toystore.protocol.api.ProductChange;
import toystore.protocol.api.RestockPolicy;
import toystore.protocol.api.SaleState;
import toystore.sell.cli.setup.DescriptionOptions;
import toystore.sell.cli.setup.QuantityConverter;
import toystore.sell.cli.setup.SetupWords;
import toystore.sell.cli.setup.TimeOptions;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/**
 * The commands that set a product's rules ({@code set}) and correct its stock ({@code adjust} and
 * {@code count}).
 */
public final class StockCommands {
  private StockCommands() {}

  /** The options of {@code product add} and {@code product set}. */
  static final class Rules {
    @Option(
        names = "--restock",
        paramLabel = "auto|never",
        description =
            "Whether the product refills itself when it is sold out. A new product does not.")
    private @Nullable RestockPolicy restock;

    @Option(
        names = "--limit",
        paramLabel = "N",
        description = "The most units for one customer, or 0 for any number.")
    private @Nullable Long limit;

    @Option(
        names = "--uses",
        paramLabel = "POOL[=N]|none",
        description =
            "The pools from which each unit takes units, such as Hall, Hall=4 or Saturday+Sunday. It replaces all earlier ones.")
    private List<String> uses = new ArrayList<>();

    @Option(
        names = "--allow-oversell",
        description =
            "Accept the risk for which the store has refused this set-up, such as a pool that does not count earlier sales.")
    private boolean allowOversell;

    @Mixin private final TimeOptions times = new TimeOptions();

    @Mixin
    private final DescriptionOptions.OfProduct described = new DescriptionOptions.OfProduct();

    SetupChange setup(Supplier<ZoneId> zone) {
      try {
        return times
            .setup(uses.isEmpty() ? null : UsesText.parse(String.join("+", uses)), null, null, zone)
            .with(described.change());
      } catch (IllegalArgumentException e) {
        throw new ToyctlException(
            ExitCode.USAGE,
            "--uses",
            String.valueOf(e.getMessage()),
            "toyctl product set --help",
            e);
      }
    }

    ProductChange addTo(ProductChange change) {
      return SetupWords.withRules(change, restock, limit, allowOversell);
    }

    /**
     * Describes the current rules of a product in sentences. If the user has asked for automatic
     * refills but the product does not get them, the text gives the reason.
     */
    static String inWords(Product product, boolean askedForRefills) {
      return (product.restock() == RestockPolicy.AUTO
              ? "It refills itself when it is sold out; --restock never ends that."
              : !SetupWords.uses(product).isEmpty()
                  ? "It uses a pool, so it never refills itself."
                  : "It is never restocked automatically"
                      + (askedForRefills ? " while catalog.restock-to is 0." : "."))
          + (product.limit() == 0 ? "" : " Each customer gets at most " + product.limit() + ".")
          + (product.state() == null || product.state() == SaleState.OPEN
              ? ""
              : " Its sale is " + product.state() + ".");
    }
  }

  /** The option of {@code product adjust} and {@code product count}. */
  static final class Reason {
    @Option(names = "--reason", paramLabel = "TEXT", description = "Why, for the history.")
    private @Nullable String reason;

    ProductChange addTo(ProductChange change) {
      return reason == null ? change : change.withReason(reason);
    }
  }

  /** {@code toyctl product set} */
  @Command(
      name = "set",
      description =
          "Sets whether a product refills itself, its limit for each customer, its pools, its sale times or its description.")
  public static final class SetCommand extends ProductChangeCommands.ChangeCommand {
    @Mixin private final Rules rules = new Rules();

    @Override
    protected ProductChange change(String name) {
      return rules.addTo(ProductChange.set(name));
    }

    @Override
    protected SetupChange setup() {
      return rules.setup(context.clients()::typedZone);
    }

    @Override
    protected boolean setsRules() {
      return true;
    }
  }

  /** {@code toyctl product adjust} */
  @Command(
      name = "adjust",
      description = "Corrects the stock on hand. Never takes reserved or sold units.")
  public static class AdjustCommand extends ProductChangeCommands.ChangeCommand {
    @Parameters(
        index = "1",
        paramLabel = "N",
        description = "Units to add, or with a minus sign to remove.")
    private long quantity;

    @Mixin private final Reason reason = new Reason();

    @Override
    protected ProductChange change(String name) {
      return reason.addTo(ProductChange.adjust(name, quantity));
    }
  }

  /** {@code toyctl product count} */
  @Command(
      name = "count",
      description =
          "Sets the stock on hand, unless the product has changed since you began to count.")
  public static class CountCommand extends ProductChangeCommands.ChangeCommand {
    @Parameters(
        index = "1",
        paramLabel = "N",
        converter = QuantityConverter.class,
        description =
            "Units on hand, without the reserved ones, and whatever pools allow. A product can also be unlimited.")
    private long quantity;

    @Option(
        names = "--if-version",
        required = true,
        paramLabel = "VERSION",
        description =
            "The version that toyctl product list -o wide or toyctl pool list showed before the count. If it shows an OWN VERSION, that one.")
    private long version;

    @Mixin private final Reason reason = new Reason();

    @Override
    protected ProductChange change(String name) {
      return reason.addTo(ProductChange.count(name, quantity, version));
    }
  }
}
