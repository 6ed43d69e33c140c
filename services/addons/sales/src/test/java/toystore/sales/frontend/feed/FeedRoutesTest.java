package toystore.sales.frontend.feed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static toystore.frontend.FrontendFixtures.SHIPPED;
import static toystore.frontend.FrontendFixtures.error;
import static toystore.frontend.FrontendFixtures.reply;

import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.frontend.FrontendFixtures;
import toystore.frontend.leader.OrderReader;
import toystore.internal.call.RefusedCallException;
import toystore.internal.message.NodeReply;
import toystore.node.http.NodeRoutes;
import toystore.pages.stream.EventStreams;
import toystore.pages.stream.StreamTestData;
import toystore.tests.support.http.EventReader;

/**
 * The feed over a real connection. Its replica has nothing to show between the cursors a and b, nor
 * from 0 over 1000 to b.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FeedRoutesTest {
  private static final String EVENT = "{\"id\":\"c\",\"type\":\"order.placed\"}";

  private final FeedRoutes feed =
      new FeedRoutes(
          new OrderReader(
              (url, _, _) -> replica(url), FrontendFixtures::patient, _ -> false, () -> null));
  private final EventStreams streams = new EventStreams(new StreamTestData(SHIPPED), 4);
  private final FrontendFixtures.Server server =
      new FrontendFixtures.Server(
          new NodeRoutes().get("/events", feed::page).get("/streams/events", feed.stream(streams)));

  private static CompletableFuture<NodeReply> replica(String url) {
    String after = url.replaceAll(".*after=|&.*", "");
    if (after.startsWith("mixed")) {
      return error(RefusedCallException.NOT_UPGRADED, "catalog runs an older version", null);
    }
    if (!url.contains("/all/events")) {
      return error(500, "a replica of release 1.5.0 would leave events out", null);
    }
    if (after.matches("[0-9]+")) {
      String next = after.equals("1000") ? "b" : String.valueOf(Integer.parseInt(after) + 1);
      return reply(200, ("{\"data\":[],\"next\":\"" + next + "\"}").getBytes(UTF_8));
    }
    return switch (after.charAt(0)) {
      case 'a' -> reply(200, "{\"data\":[],\"next\":\"b\"}".getBytes(UTF_8));
      case 'b' -> reply(200, ("{\"data\":[" + EVENT + "],\"next\":\"c\"}").getBytes(UTF_8));
      default -> error(410, "this cursor is archived", null);
    };
  }

  @AfterAll
  void stop() {
    streams.close();
    server.close();
  }

  @Test
  @DisplayName("A page passes over positions without events, and links to the next page")
  void pageSkipsEmptyPositions() throws Exception {
    HttpResponse<String> page = server.get("/events?after=a", "X-Forwarded-Prefix", "/shop");

    assertThat(page.body()).isEqualTo("{\"data\":[" + EVENT + "]}");
    assertThat(page.headers().firstValue("Link")).hasValue("</shop/events?after=c>; rel=\"next\"");
  }

  @Test
  @DisplayName(
      "A stream resumes at its client's cursor, and ends when its next position is archived")
  void streamResumesAndEnds() throws Exception {
    try (EventReader stream = server.open("/streams/events?after=z", "Last-Event-ID", "a")) {
      assertThat(stream.next())
          .isNotNull()
          .returns("c", EventReader.Event::id)
          .returns("order.placed", EventReader.Event::name)
          .returns(EVENT, EventReader.Event::data);
      assertThat(stream.next("end")).contains("archived");
    }
    assertThat(server.get("/streams/events?after=c").statusCode()).isEqualTo(410);
  }

  @Test
  @Timeout(60)
  @DisplayName("A stream pauses only at the end of the feed, not after each page without events")
  void streamPassesEmptyPositions() throws Exception {
    try (EventReader stream = server.open("/streams/events?after=0")) {
      assertThat(stream.next()).isNotNull().returns("c", EventReader.Event::id);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"full", "all"})
  @DisplayName("A view changes neither a page nor a stream, and the link keeps it")
  void acceptsViews(String view) throws Exception {
    HttpResponse<String> page = server.get("/events?after=a&view=" + view);

    assertThat(page.body()).isEqualTo("{\"data\":[" + EVENT + "]}");
    assertThat(page.headers().firstValue("Link"))
        .hasValue("</events?after=c&view=" + view + ">; rel=\"next\"");
    try (EventReader stream = server.open("/streams/events?after=a&view=" + view)) {
      assertThat(stream.next("order.placed")).isEqualTo(EVENT);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/events", "/streams/events"})
  @DisplayName("Another view gets 400, and a replica that is not ready a 503 that says why")
  void refusesViews(String path) throws Exception {
    HttpResponse<String> unknown = server.get(path + "?view=ful&after=a");

    assertThat(unknown.statusCode()).isEqualTo(400);
    assertThat(unknown.body()).contains("leave view out");
    assertThat(server.get(path + "?after=mixed").body())
        .contains("503", "catalog runs an older version");
  }
}
