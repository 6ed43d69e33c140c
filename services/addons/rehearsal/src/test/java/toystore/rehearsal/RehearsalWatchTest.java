package toystore.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.db.log.patience.Patience;
import toystore.internal.message.MessageCodec;
import toystore.internal.message.NodeReply;
import toystore.internal.message.RehearsalCheck.Answer;
import toystore.rehearsal.Objection.Kind;
import toystore.settings.StoreConfig;

class RehearsalWatchTest {
  private static final StoreConfig CONFIG = StoreConfig.load(null).withFrontends(2);
  private static final Answer FREE = new Answer(false, false, false, false);
  private static final Answer SERVES = new Answer(true, false, false, false);

  private final Map<String, NodeReply> replies = new HashMap<>();
  private Answer own = FREE;
  private boolean ready = true;
  private double threadsPerCore = 1;
  private long now;

  private final RehearsalWatch watch =
      new RehearsalWatch(
          CONFIG,
          (url, _, _) ->
              replies.containsKey(url)
                  ? CompletableFuture.completedFuture(replies.get(url))
                  : CompletableFuture.failedFuture(new ConnectException()),
          new RehearsalWatch.Own(
              CONFIG.node("frontend"),
              _ -> own,
              () -> ready,
              // It forgets at once the delays of the machine that runs the test.
              new Patience(
                  () -> now += Duration.ofHours(1).toNanos(),
                  () -> threadsPerCore,
                  Patience.LONGEST)),
          61_000);

  private static String url(String node) {
    return CONFIG.url(CONFIG.node(node)) + "/rehearsal-checks";
  }

  private void answers(String node, Answer answer) {
    replies.put(url(node), new NodeReply(200, MessageCodec.toCbor(answer), null));
  }

  @BeforeEach
  void allAreFree() {
    CONFIG.nodes().forEach(node -> answers(node.name(), FREE));
  }

  @Test
  @DisplayName("Real requests count at this front end, at another one, and at a replica")
  void realRequestsAnywhere() throws InterruptedException {
    assertThat(watch.now()).isNull();
    answers("order-2", SERVES);
    assertThat(watch.now()).isEqualTo(Objection.occupied("order-2 has real requests"));
    answers("order-2", FREE);
    answers("frontend-2", SERVES);
    assertThat(watch.now()).isEqualTo(Objection.occupied("frontend-2 has real requests"));
    own = SERVES;
    assertThat(watch.now()).isEqualTo(Objection.occupied("frontend has real requests"));
  }

  @Test
  @DisplayName("One front end rehearses at a time, and knows how many wait")
  void oneAtATime() throws InterruptedException {
    answers("frontend-2", new Answer(false, false, true, true));
    assertThat(watch.now()).isEqualTo(Objection.occupied("frontend-2 is in another rehearsal"));
    assertThat(watch.waitingFrontEnds()).isOne();
    answers("frontend-2", FREE);
    assertThat(watch.now()).isNull();
    assertThat(watch.waitingFrontEnds()).isZero();
  }

  @Test
  @DisplayName("A crowded machine and a store that is not ready hold a rehearsal back")
  void slowMachine() throws InterruptedException {
    threadsPerCore = 5;
    assertThat(watch.now()).isNull();
    threadsPerCore = 15;
    assertThat(watch.lookForCalm()).isEqualTo(Objection.SLOW_MACHINE);
    ready = false;
    assertThat(watch.now()).isEqualTo(new Objection(Kind.SLOW, "the store is not ready"));
  }

  @Test
  @DisplayName("A stopped front end is left out, but a replica is not")
  void stoppedNodes() throws InterruptedException {
    replies.remove(url("frontend-2"));
    assertThat(watch.now()).isNull();
    replies.remove(url("catalog"));
    assertThat(watch.now()).isEqualTo(new Objection(Kind.SLOW, "catalog does not answer"));
  }

  @Test
  @DisplayName("A front end that falls silent may be in a rush")
  void silentFrontEnd() throws InterruptedException {
    assertThat(watch.now()).isNull();
    replies.remove(url("frontend-2"));
    assertThat(watch.now()).isEqualTo(new Objection(Kind.SLOW, "frontend-2 does not answer"));
  }

  @Test
  @DisplayName("A lack of heap ends a rehearsal, whatever the others say")
  void finalObjections() throws InterruptedException {
    answers("catalog", SERVES);
    answers("order-3", new Answer(false, true, false, false));
    assertThat(watch.now())
        .isEqualTo(new Objection(Kind.FINAL, "order-3 uses more than half of its heap"));
  }
}
