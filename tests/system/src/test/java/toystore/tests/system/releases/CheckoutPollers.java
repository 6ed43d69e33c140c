package toystore.tests.system.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import tools.jackson.databind.JsonNode;
import toystore.tests.system.releases.HostFrontEnd.Call;

/**
 * Polls a waiting and a confirmed checkout at each front end, and reads the tickets. No request is
 * repeated, because a repetition would hide that nodes of two releases do not understand each
 * other.
 */
final class CheckoutPollers implements AutoCloseable {
  static final int ORDERS = 1;
  static final int POOLS = 1;

  /** Faster polls would starve the nine nodes on two cores, and so cause elections. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private static final String QUEUE =
      """
      {'changes':[
        {'action':'add-pool','name':'Stage','quantity':1,'queue':true,'opens_at':'2999-01-01T00:00:00Z'},
        {'action':'add','name':'Gig','price':5,'quantity':9,'uses':[{'name':'Stage','quantity':1}]}]}
      """;

  /** Holds its lock during a round of requests. */
  private record Poller(HostFrontEnd frontEnd, Lock lock, AtomicLong rounds) {}

  private final String waiting;
  private final String confirmed;
  private final List<String> codes;
  private final List<Poller> pollers;
  private final List<Throwable> errors = new CopyOnWriteArrayList<>();
  private volatile boolean polling = true;

  /** Takes the front ends in the order of their hosts, with a token that may change products. */
  CheckoutPollers(List<HostFrontEnd> frontEnds) throws IOException {
    HostFrontEnd first = frontEnds.getFirst();
    first.data(Call.post("/product-changes", QUEUE));
    waiting = create(first, "{'lines':[{'name':'Gig','quantity':1}],'customer':'fan','wait':true}");
    confirmed = create(first, "{'lines':[{'name':'Tux','quantity':2}],'confirm':true}");
    codes = first.get(confirmed + "/tickets").findValuesAsString("code");
    assertThat(codes).hasSize(2);
    pollers =
        frontEnds.stream()
            .map(frontEnd -> new Poller(frontEnd, new ReentrantLock(true), new AtomicLong()))
            .toList();
    pollers.forEach(poller -> Thread.ofVirtual().start(() -> poll(poller)));
  }

  private static String create(HostFrontEnd frontEnd, String basket) throws IOException {
    return "/checkouts/" + frontEnd.data(Call.post("/checkouts", basket)).required("id").asString();
  }

  private void poll(Poller poller) {
    while (polling) {
      poller.lock().lock();
      try {
        read(poller.frontEnd());
      } catch (IOException | InterruptedException | RuntimeException | AssertionError e) {
        errors.add(e);
      } finally {
        poller.lock().unlock();
      }
      poller.rounds().incrementAndGet();
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  private void read(HostFrontEnd frontEnd) throws IOException, InterruptedException {
    assertThat(frontEnd.getAtOnce(waiting).path("state").asString()).isEqualTo("waiting");
    assertThat(frontEnd.getAtOnce(confirmed).path("state").asString()).isEqualTo("confirmed");
    JsonNode tickets = frontEnd.getAtOnce(confirmed + "/tickets");
    assertThat(tickets.findValuesAsString("code")).isEqualTo(codes);
  }

  /** Spares the front end of one host during its restart. The others are polled meanwhile. */
  void without(int host, Runnable restart) {
    Lock lock = pollers.get(host - 1).lock();
    lock.lock();
    try {
      restart.run();
    } finally {
      lock.unlock();
    }
  }

  /** Waits for further rounds at each front end, and fails if any request so far has failed. */
  void assertNoError() {
    for (Poller poller : pollers) {
      long before = poller.rounds().get();
      await("polls at " + poller.frontEnd().url()).until(() -> poller.rounds().get() > before + 1);
    }
    assertThat(errors).as("errors of the pollers").isEmpty();
  }

  @Override
  public void close() {
    polling = false;
  }
}
