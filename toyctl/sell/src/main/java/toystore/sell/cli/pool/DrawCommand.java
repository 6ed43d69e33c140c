package toystore.sell.cli.pool;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.client.Sales;
import toystore.client.StoreException;
import toystore.client.ToyStore;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.text.ProductName;
import toystore.internal.time.Deadline;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.Pool;
import toystore.protocol.api.PoolUse;
import toystore.sell.cli.setup.PoolReader;
import toystore.sell.cli.setup.SetupWords;
import toystore.sell.draw.DrawCheck;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.verify.StockReader;

/** {@code toyctl pool draw NAME} */
@Command(
    name = "draw",
    description = {
      "Recomputes each draw of a pool from the feed, and says whether the turns followed it.",
      "The exit code is 7 if somebody passed a checkout that certainly fitted or stood before a draw, and 4 if the feed does not suffice to tell.",
      "It cannot show that a seed was the first one: whoever controls the store's disks can draw again."
    })
final class DrawCommand extends ToyctlCommand {
  private static final Duration CATALOG_WAIT = Duration.ofSeconds(4);

  @Parameters(paramLabel = "NAME", description = "Name of the pool.")
  private String name = "";

  @Option(
      names = "--places",
      description =
          "List every checkout that has waited, in the recomputed sequence, with its secret id.")
  private boolean listsPositions;

  @Option(
      names = "--lots",
      description =
          "List the positions in a form that you can publish: each id is replaced by the SHA-256 of SEED:ID.")
  private boolean listsLots;

  @Override
  public Integer call() throws InterruptedException {
    if (listsPositions && listsLots) {
      throw usage("--lots", "cannot be combined with --places");
    }
    DrawCheck check = withStore(PoolReader.what(name), null, this::check);
    if (listsLots) {
      check.hideIds();
    }
    DrawCheck.Report report = check.report();
    if (listsLots) {
      List<DrawCheck.Lot> lots = check.lots();
      output.rows(DrawCheck.Lot.class, lots, () -> DrawText.ofLots(lots, report));
    } else if (listsPositions) {
      List<DrawCheck.Place> positions = check.positions();
      output.rows(DrawCheck.Place.class, positions, () -> DrawText.ofPositions(positions, report));
    } else {
      output.data(report, () -> DrawText.of(report));
    }
    if ((listsLots || listsPositions) && !output.isForPeople()) {
      // Machine-readable rows do not include the findings that explain the exit code, so print the
      // findings as warnings.
      report.findings().forEach(finding -> output.warn(TextTable.printable(finding)));
    }
    if (listsPositions || (!listsLots && !report.findings().isEmpty())) {
      output.warn("the ids of checkouts are secrets; to publish the result, use --lots");
    }
    return switch (report.verdict()) {
      case FOLLOWED, NO_DRAW -> ExitCode.OK;
      case VIOLATED, PRECEDED -> ExitCode.VERIFICATION_FAILED;
      case UNKNOWN -> ExitCode.STATE_UNKNOWN;
    };
  }

  private DrawCheck check(ToyStore store) throws InterruptedException {
    Sales sales = store.sales();
    String opensAt = opensAt(sales);
    String end = sales.endOfFeed();
    DrawCheck check = new DrawCheck(ProductName.canonical(name), uses(store));
    if (opensAt != null) {
      check.expectDrawAt(Instant.parse(opensAt));
    }
    if (isFeedCut(store)) {
      check.markFeedAsCut();
    }
    List<FeedEvent> newer = List.of();
    List<FeedEvent> page = sales.feed(null).poll(FeedEvent.MAX_PAGE);
    while (!page.isEmpty()) {
      // During a sale the feed keeps growing. So stop at the first event that was added after this
      // check began.
      newer = newer.isEmpty() ? sales.feed(end).poll(1) : newer;
      for (FeedEvent event : page) {
        if (!newer.isEmpty() && event.id().equals(newer.getFirst().id())) {
          return check;
        }
        check.accept(event);
      }
      page = sales.feed(page.getLast().id()).poll(FeedEvent.MAX_PAGE);
    }
    return check;
  }

  /**
   * Returns the pool's opening time, or null if it has none. Also returns null for a retired pool
   * instead of failing, because its draws can still be checked.
   */
  private @Nullable String opensAt(Sales sales) throws InterruptedException {
    Pool pool = PoolReader.readUnlessRetired(sales, name);
    return pool == null ? null : pool.opensAt();
  }

  private static boolean isFeedCut(ToyStore store) throws InterruptedException {
    try {
      var _ = store.order(0);
      return false;
    } catch (StoreException e) {
      if (e.status() != 410) {
        throw e;
      }
      return true;
    }
  }

  /**
   * Returns the pools that each product uses, by product name. It asks the catalog, because front
   * ends do not list retired products. If no catalog replica answers, retired products are left
   * out.
   */
  private Map<String, List<PoolUse>> uses(ToyStore store) throws InterruptedException {
    Map<String, List<PoolUse>> uses = new HashMap<>();
    StoreConfig config = context.settings().load(OWN_PORTS);
    Stock.Report all =
        new StockReader(config, context.clients().nodes(config)).read(Deadline.in(CATALOG_WAIT));
    if (all == null) {
      store.products().forEach(product -> uses.put(product.name(), SetupWords.uses(product)));
      output.warn("no catalog answers this host, so retired products are left out");
    } else {
      all.stock().forEach(product -> uses.put(product.name(), product.saleSetup().uses()));
    }
    return uses;
  }
}
