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
import toystore.internal.codec.Json;
import toystore.protocol.api.FeedEvent;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;

/** {@code toyctl feed} */
@Command(
    name = "feed",
    description =
        "Prints every change of checkouts, orders and tickets, oldest first. Each line begins with the id of its event.")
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

  /**
   * One event as a line of CSV. Each type of event has different fields, so the single cell {@code
   * data} contains them all as JSON.
   */
  record Row(String id, String type, String data, @Nullable String time) {
    static Row of(FeedEvent event) {
      String data = new String(Json.toJson(event.data()), UTF_8);
      return new Row(event.id(), event.type(), data, event.time());
    }

    String text() {
      return TextTable.printable(id + "  " + time + "  " + type + "  " + data);
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    output.endProgress();
    return sales("feed", null, this::print);
  }

  private int print(Sales sales) throws InterruptedException {
    String cursor = "now".equals(after) ? sales.endOfFeed() : after;
    List<FeedEvent> events = sales.feed(cursor).poll(FeedEvent.MAX_PAGE);
    if (events.isEmpty() && !follow) {
      output.noElements(Row.class, false);
    }
    for (boolean first = true; follow || !events.isEmpty(); events = next(sales, cursor)) {
      if (events.isEmpty()) {
        Thread.sleep(PAUSE);
        continue;
      }
      List<Row> rows = events.stream().map(Row::of).toList();
      Supplier<String> text = () -> rows.stream().map(Row::text).collect(Collectors.joining("\n"));
      if (!output.elements(output.isCsv() ? rows : events, first, text)) {
        break;
      }
      first = false;
      cursor = events.getLast().id();
    }
    return ExitCode.OK;
  }

  private List<FeedEvent> next(Sales sales, @Nullable String cursor) throws InterruptedException {
    for (boolean warned = false; ; warned = true) {
      try {
        return sales.feed(cursor).poll(FeedEvent.MAX_PAGE);
      } catch (StoreException e) {
        if (!follow || !e.temporary()) {
          throw e;
        }
        if (!warned) {
          output.warn("waiting for the store: " + ErrorText.reason(e));
        }
        Thread.sleep(PAUSE);
      }
    }
  }
}
