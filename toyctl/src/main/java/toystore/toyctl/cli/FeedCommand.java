package toystore.toyctl.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import toystore.client.Sales;
import toystore.client.StoreException;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.codec.Json;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;

/** {@code toyctl feed} */
@Command(
    name = "feed",
    description =
        "Prints every change of checkouts and orders, oldest first. Each line begins with the id of its event.")
final class FeedCommand implements Callable<Integer> {
  private static final Duration PAUSE = Duration.ofMillis(250);

  private final CommandContext context;

  @Option(
      names = "--after",
      paramLabel = "ID|now",
      description = "Print only the events after this one, or with 'now' only new ones.")
  private @Nullable String after;

  @Option(
      names = {"-f", "--follow"},
      description = "Wait for further events, also while nodes fail.")
  private boolean follow;

  FeedCommand(CommandContext context) {
    this.context = context;
  }

  /** A line of CSV. The types of events have different fields, so their data is one cell. */
  record Row(String id, String type, String data) {
    static Row of(FeedEvent event) {
      return new Row(event.id(), event.type(), new String(Json.toJson(event.data()), UTF_8));
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    context.output().endProgress();
    return context.sales("feed", null, this::print);
  }

  private int print(Sales sales) throws InterruptedException {
    String place = "now".equals(after) ? sales.endOfFeed() : after;
    List<FeedEvent> events = sales.events(place, FeedEvent.MAX_PAGE);
    if (events.isEmpty() && !follow) {
      context.output().noElements(Row.class, false);
    }
    for (boolean first = true; follow || !events.isEmpty(); events = next(sales, place)) {
      if (events.isEmpty()) {
        Thread.sleep(PAUSE);
        continue;
      }
      List<Row> rows = events.stream().map(Row::of).toList();
      Supplier<String> text =
          () ->
              rows.stream()
                  .map(row -> TextTable.printable(row.id() + "  " + row.type() + "  " + row.data()))
                  .collect(Collectors.joining("\n"));
      if (!context.output().elements(context.output().isCsv() ? rows : events, first, text)) {
        break;
      }
      first = false;
      place = events.getLast().id();
    }
    return ExitCode.OK;
  }

  private List<FeedEvent> next(Sales sales, @Nullable String place) throws InterruptedException {
    for (boolean warned = false; ; warned = true) {
      try {
        return sales.events(place, FeedEvent.MAX_PAGE);
      } catch (StoreException e) {
        if (!follow || !e.failure().temporary()) {
          throw e;
        }
        if (!warned) {
          context.output().warn("waiting for the store: " + ErrorText.reason(e.failure()));
        }
        Thread.sleep(PAUSE);
      }
    }
  }
}
