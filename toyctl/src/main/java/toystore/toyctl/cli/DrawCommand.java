package toystore.toyctl.cli;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.client.Deadline;
import toystore.client.Sales;
import toystore.client.StoreException;
import toystore.config.StoreConfig;
import toystore.protocol.api.Draw;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.ProductName;
import toystore.protocol.message.Stock;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.verify.DrawCheck;
import toystore.toyctl.cluster.verify.StockReader;

/** {@code toyctl pool draw NAME} */
@Command(
    name = "draw",
    description = {
      "Recomputes each draw of a pool from the feed, and says whether the turns followed it.",
      "The exit code is 7 if somebody passed a checkout that certainly fitted, and 4 if the feed does not suffice to tell."
    })
final class DrawCommand implements Callable<Integer> {
  private static final Duration CATALOG_WAIT = Duration.ofSeconds(4);

  private final CommandContext context;

  @Parameters(paramLabel = "NAME", description = "Name of the pool.")
  private String name = "";

  @Option(
      names = "--places",
      description = "List every checkout that has waited, in the recomputed order.")
  private boolean listsPlaces;

  DrawCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws InterruptedException {
    DrawCheck check = context.sales(PoolCommand.what(name), null, this::check);
    DrawCheck.Report report = check.report();
    if (listsPlaces) {
      List<DrawCheck.Place> places = check.places();
      context
          .output()
          .rows(DrawCheck.Place.class, places, () -> table(places) + "\n\n" + text(report));
    } else {
      context.output().data(report, () -> text(report));
    }
    return switch (report.verdict()) {
      case FOLLOWED -> ExitCode.OK;
      case VIOLATED -> ExitCode.VERIFICATION_FAILED;
      case UNKNOWN -> ExitCode.STATE_UNKNOWN;
    };
  }

  private DrawCheck check(Sales sales) throws InterruptedException {
    // The draws of a retired pool can still be checked.
    var _ = status(() -> PoolCommand.read(sales, name));
    String end = sales.endOfFeed();
    DrawCheck check = new DrawCheck(ProductName.canonical(name), uses(sales));
    if (status(() -> sales.order(0)) == 410) {
      check.markFeedAsCut();
    }
    List<FeedEvent> newer = List.of();
    List<FeedEvent> page = sales.fullEvents(null, FeedEvent.MAX_PAGE);
    while (!page.isEmpty()) {
      // During a sale the feed never ends, so the check stops where it ended at the start.
      newer = newer.isEmpty() ? sales.fullEvents(end, 1) : newer;
      for (FeedEvent event : page) {
        if (!newer.isEmpty() && event.id().equals(newer.getFirst().id())) {
          return check;
        }
        check.accept(event);
      }
      page = sales.fullEvents(page.getLast().id(), FeedEvent.MAX_PAGE);
    }
    return check;
  }

  private interface Read {
    Object get() throws InterruptedException;
  }

  /** Returns 200, 404 or 410, and passes on other failures. */
  private static int status(Read read) throws InterruptedException {
    try {
      var _ = read.get();
      return 200;
    } catch (StoreException e) {
      if (e.status() != 404 && e.status() != 410) {
        throw e;
      }
      return e.status();
    }
  }

  /** The pools of each product. Only the catalog knows those of retired products. */
  private Map<String, List<PoolUse>> uses(Sales sales) throws InterruptedException {
    Map<String, List<PoolUse>> uses = new HashMap<>();
    StoreConfig config = context.settings(OWN_PORTS);
    Stock.Report all =
        new StockReader(config, context.nodeClient(config)).read(Deadline.in(CATALOG_WAIT));
    if (all == null) {
      sales.products().forEach(product -> uses.put(product.name(), TermsWords.uses(product)));
      context.output().warn("no catalog answers this host, so retired products are left out");
    } else {
      all.stock().forEach(product -> uses.put(product.name(), product.saleTerms().uses()));
    }
    return uses;
  }

  private static String table(List<DrawCheck.Place> places) {
    TextTable table = new TextTable("PLACE", "CHECKOUT", "DRAW", "OUTCOME");
    places.forEach(p -> table.row(p.place(), p.checkout(), p.draw(), p.outcome()));
    return table.render();
  }

  private static String text(DrawCheck.Report report) {
    List<String> lines = new ArrayList<>();
    for (Draw draw : report.draws()) {
      lines.add(
          "draw "
              + (lines.size() + 1)
              + ": "
              + Plural.of(draw.entries(), "entry", "entries")
              + ", seed "
              + draw.seed());
    }
    if (report.draws().isEmpty()) {
      lines.add("the feed has no draw: a pool draws only when it opens while it has a queue");
    }
    lines.add(
        Plural.of(report.entries(), "entry, ", "entries, ")
            + Plural.of(report.turns(), "turn, ", "turns, ")
            + (report.waiting() + " still waiting, ")
            + (report.skipped() + " skipped because they may not have fitted"));
    if (report.feedIsCut()) {
      lines.add(
          "archiving has cut the feed: earlier draws and entries, and buyers who did not wait, are not checked");
    }
    String order = report.draws().isEmpty() ? "the order of entry" : "the draw";
    lines.add(
        switch (report.verdict()) {
          case FOLLOWED -> "the turns followed " + order;
          case VIOLATED ->
              "the turns did NOT follow "
                  + order
                  + " in "
                  + Plural.of(report.violations(), "case:", "cases:");
          case UNKNOWN -> "the turns cannot be checked:";
        });
    report.findings().forEach(finding -> lines.add("  " + TextTable.printable(finding)));
    return String.join("\n", lines);
  }
}
