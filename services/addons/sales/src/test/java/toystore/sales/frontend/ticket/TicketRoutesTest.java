package toystore.sales.frontend.ticket;

import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static toystore.frontend.FrontendFixtures.error;
import static toystore.frontend.FrontendFixtures.message;
import static toystore.frontend.FrontendFixtures.orderLeader;
import static toystore.frontend.FrontendFixtures.patient;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.frontend.FrontendFixtures;
import toystore.internal.message.NodeReply;
import toystore.node.http.NodeRoutes;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.Ticket;
import toystore.sales.message.TicketAnswer;
import toystore.sales.message.TicketRequest;

/** The routes over a real connection. The leader gives the prepared replies, and then admits. */
class TicketRoutesTest {
  private static final String CODE = "0123456789ABC1219";
  private static final String SCAN = "{\"code\":\"" + CODE + "\",\"at\":\"Friday\"}";
  private static final Ticket TICKET =
      new Ticket(CODE, 41, 2, "Pass", Ticket.State.VALID, List.of(), 2, null, null, null, null);

  private final List<TicketRequest> received = new CopyOnWriteArrayList<>();
  private final Queue<CompletableFuture<NodeReply>> replies = new ConcurrentLinkedQueue<>();
  private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
  private final TicketSender sender =
      new TicketSender(
          orderLeader(
              TicketRequest.Batch.class,
              batch -> {
                received.addAll(batch.requests());
                return requireNonNullElse(
                    replies.poll(), answer(new TicketAnswer.Done(TICKET, true)));
              }),
          patient());
  private final TicketRoutes routes = new TicketRoutes(sender, new DoorMetrics(metrics), 1_000);
  private final FrontendFixtures.Server server =
      new FrontendFixtures.Server(
          new NodeRoutes()
              .post("/admissions", routes::admit)
              .post("/orders/{number}/tickets/{unit}/replace", routes::replace));

  @AfterEach
  void stop() {
    server.close();
    sender.close();
  }

  private static CompletableFuture<NodeReply> answer(TicketAnswer answer) {
    return message(new TicketAnswer.Batch(List.of(answer)));
  }

  private void awaitScans(String outcome, int count) {
    await()
        .until(() -> metrics.counter("toystore.door.scans", "outcome", outcome).count() == count);
  }

  @Test
  @DisplayName("A repetition may spell the code in another way, and a refusal has the ticket")
  void admitsAndRefuses() throws Exception {
    String typed = SCAN.replace(CODE, "o123-4567-89ab-c121-9");

    var _ = server.post("/admissions", SCAN, "Idempotency-Key", "k");
    HttpResponse<String> again = server.post("/admissions", typed, "Idempotency-Key", "k");
    replies.add(answer(new TicketAnswer.Refused(Refusal.Reason.WRONG_PLACE, TICKET)));
    HttpResponse<String> refused = server.post("/admissions", SCAN);

    assertThat(received.get(1).key()).isEqualTo(received.get(0).key());
    assertThat(again.headers().firstValue("Idempotent-Replayed")).contains("true");
    assertThat(again.body()).contains("\"order_number\":41", "\"state\":\"valid\"", "\"places\":2");
    assertThat(refused.body())
        .contains(
            "\"code\":409",
            "'Friday'",
            "\"reason\":\"wrong_place\"",
            "\"ticket\":{\"code\":\"" + CODE);
    awaitScans("wrong_place", 1);
  }

  @Test
  @DisplayName("Bad input gets its error, and the leader hears nothing")
  void badInputStaysHere() throws Exception {
    assertThat(server.post("/admissions", SCAN.replace(CODE, "WIFI:S:<b>\\u0000;;")).body())
        .contains("\"code\":404", "no ticket has this code");
    assertThat(server.post("/admissions", SCAN.replace("Friday", "")).body())
        .contains("\"code\":400", "at must name a pool");
    assertThat(server.post("/admissions", "{\"code\":7,\"at\":\"Friday\"}").statusCode())
        .isEqualTo(400);
    assertThat(
            server
                .post("/admissions", SCAN.replace("}", ",\"admission\":\"2027-01-08T19:02:00Z\"}"))
                .body())
        .contains("\"code\":400", "needs undo");
    assertThat(server.post("/orders/1/tickets/0/replace", "").statusCode()).isEqualTo(404);
    assertThat(server.post("/orders/1/tickets/4294967297/replace", "").statusCode()).isEqualTo(404);

    assertThat(server.post("/orders/1/tickets/1/replace", "").body())
        .contains("\"code\":400", "needs the header Idempotency-Key");
    assertThat(received).isEmpty();
    awaitScans("unknown", 1);
    awaitScans("bad_request", 3);
  }

  @Test
  @DisplayName("A leader that has no secret yet decides nothing, so the request is repeated")
  void repeatsUntilDecided() throws Exception {
    replies.add(error(503, "the store is starting", null));
    replies.add(error(500, "internal error", null));
    replies.add(answer(new TicketAnswer.Undecided("the leader has changed")));

    assertThat(server.post("/admissions", SCAN).statusCode()).isEqualTo(200);
    assertThat(received).hasSize(4).containsOnly(received.getLast());
  }
}
