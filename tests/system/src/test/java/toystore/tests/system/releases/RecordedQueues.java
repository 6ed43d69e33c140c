package toystore.tests.system.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import tools.jackson.databind.JsonNode;
import toystore.protocol.api.Draw;
import toystore.tests.system.releases.Transcript.Request;

/** Continues the two queues that one sale of {@link StoredDataRecorder} has left. */
final class RecordedQueues {
  private static final int NEWCOMERS = 3;

  private final Transcript transcript;
  private final List<Request> requests;
  private final String sale;
  private final String operator;

  RecordedQueues(Transcript transcript, List<Request> requests, String sale) {
    this.transcript = transcript;
    this.requests = requests;
    this.sale = sale;
    this.operator = requests.getLast().secret();
  }

  /** The drawn queue has one unit. When it returns, a newcomer must not get it. */
  void assertNextInLineHasItsTurn() {
    String newcomer = enter(sale + " Box", "newcomer");
    transcript.data(
        Request.post(operator, "/checkouts/" + recorded("drawn") + "/release", null, "{}"));

    awaitTurn(recorded("waiting"));
    assertThat(state(newcomer)).isEqualTo("waiting");
    assertThat(draws(sale + " Box")).hasSize(1);
  }

  /**
   * Opens the queue that has had no draw.
   *
   * @param keepsEntry false after a restore, which ends every waiting checkout
   */
  void assertOpeningDraws(boolean keepsEntry) {
    String pool = sale + " Encore";
    List<String> entries = new ArrayList<>(keepsEntry ? List.of(recorded("early")) : List.of());
    for (int i = 0; i < NEWCOMERS; i++) {
      entries.add(enter(pool, "newcomer " + i));
    }
    String opening = "{'changes':[{'action':'set','name':'%s','opens_at':'none'}]}".formatted(pool);
    transcript.data(Request.post(operator, "/product-changes", pool + " opens", opening));

    Draw draw = await().until(() -> draws(pool), found -> !found.isEmpty()).getFirst();
    assertThat(draw.entries()).isEqualTo(entries.size());
    entries.sort(Comparator.comparing(draw::lot, Arrays::compareUnsigned));
    awaitTurn(entries.removeFirst());
    assertThat(entries).map(this::state).containsOnly("waiting");
    assertThat(draws(pool)).hasSize(1);
  }

  private String recorded(String key) {
    return transcript.data(StoredDataTest.withKey(requests, sale + "-" + key)).get("id").asString();
  }

  private String enter(String pool, String customer) {
    String basket =
        "{'lines':[{'name':'%s seat','quantity':1}],'customer':'%s','wait':true}"
            .formatted(pool, customer);
    JsonNode entry = transcript.data(Request.post(operator, "/checkouts", pool + customer, basket));
    assertThat(entry.get("state").asString()).isEqualTo("waiting");
    return entry.get("id").asString();
  }

  private String state(String checkout) {
    return transcript.data(Request.get(operator, "/checkouts/" + checkout)).get("state").asString();
  }

  private void awaitTurn(String checkout) {
    await("the turn of " + checkout).until(() -> state(checkout), "reserved"::equals);
  }

  private List<Draw> draws(String pool) {
    return transcript
        .data(Request.get(operator, "/events?limit=1000&view=full"))
        .valueStream()
        .filter(event -> event.get("type").asString().equals("pool.drawn"))
        .map(event -> event.get("data"))
        .filter(draw -> draw.get("name").asString().equals(pool))
        .map(draw -> new Draw(pool, draw.get("seed").asString(), draw.get("entries").asInt()))
        .toList();
  }
}
