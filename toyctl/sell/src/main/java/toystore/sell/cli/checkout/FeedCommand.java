package toystore.sell.cli.checkout;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import toystore.client.Sales;
import toystore.client.StoreException;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.codec.Json;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;

/** {@code toyctl feed} */
@Command(
    name = "feed",
    description =
        "Prints every change of checkouts and orders, oldest first. Each line begins with the id of its event.")
public final class FeedCommand extends ToyctlCommand {
  private static final Duration PAUSE = Duration.ofMillis(250);

  @Option(
      names = "--after",
      paramLabel = "ID|now",
      description = "Print only the events after this one, or with 'now' only new ones.")
  private @Nullable String after;

  @Option(
      names = {"-f", "--follow"},
      description = "Wait for further events, also while nodes fail.")
  private boolean follow;

  @Option(
      names = "--full",
      description =
          "Also print the time of each event, waiting checkouts, draws, and more of cancellations.")
  private boolean full;

  @Option(
      names = "--all",
      description =
          "Like --full, with every kind of event: also admissions, replaced tickets, and the amounts"
              + " of refunds.")
  private boolean all;

  /** A line of CSV. The types of events have different fields, so their data is one cell. */
  record Row(String id, String type, String data) {
    static Row of(FeedEvent event) {
      return new Row(event.id(), event.type(), new String(Json.toJson(event.data()), UTF_8));
    }
  }

  /** A line of CSV in the full view. */
  record FullRow(String id, String type, String data, @Nullable String time) {
    static FullRow of(FeedEvent event) {
      return new FullRow(event.id(), event.type(), Row.of(event).data(), event.time());
    }

    String text() {
      return TextTable.printable(
          id + "  " + (time == null ? "" : time + "  ") + type + "  " + data);
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    full |= all;
    output.endProgress();
    return sales("feed", null, this::print);
  }

  private int print(Sales sales) throws InterruptedException {
    String place = "now".equals(after) ? sales.endOfFeed() : after;
    List<FeedEvent> events = page(sales, place);
    if (events.isEmpty() && !follow) {
      output.noElements(full ? FullRow.class : Row.class, false);
    }
    for (boolean first = true; follow || !events.isEmpty(); events = next(sales, place)) {
      if (events.isEmpty()) {
        Thread.sleep(PAUSE);
        continue;
      }
      List<FullRow> rows = events.stream().map(FullRow::of).toList();
      Supplier<String> text =
          () -> rows.stream().map(FullRow::text).collect(Collectors.joining("\n"));
      if (!output.elements(
          !output.isCsv() ? events : full ? rows : events.stream().map(Row::of).toList(),
          first,
          text)) {
        break;
      }
      first = false;
      place = events.getLast().id();
    }
    return ExitCode.OK;
  }

  private List<FeedEvent> page(Sales sales, @Nullable String place) throws InterruptedException {
    if (all) {
      return sales.allEvents(place, FeedEvent.MAX_PAGE);
    }
    return full
        ? sales.fullEvents(place, FeedEvent.MAX_PAGE)
        : sales.events(place, FeedEvent.MAX_PAGE);
  }

  private List<FeedEvent> next(Sales sales, @Nullable String place) throws InterruptedException {
    for (boolean warned = false; ; warned = true) {
      try {
        return page(sales, place);
      } catch (StoreException e) {
        if (!follow || !e.failure().temporary()) {
          throw e;
        }
        if (!warned) {
          output.warn("waiting for the store: " + ErrorText.reason(e.failure()));
        }
        Thread.sleep(PAUSE);
      }
    }
  }
}
