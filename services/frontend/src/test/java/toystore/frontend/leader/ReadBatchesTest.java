package toystore.frontend.leader;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static toystore.internal.call.Call.Option.BATCHED;
import static toystore.internal.call.Encoding.json;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.frontend.FrontendFixtures;
import toystore.internal.call.Call;
import toystore.internal.call.CallRequest;
import toystore.internal.http.ApiException;
import toystore.internal.message.MessageFrames;
import toystore.internal.message.NodeReply;
import toystore.internal.time.Deadline;
import toystore.node.http.NodeRoutes;
import toystore.node.rpc.CallContext;
import toystore.runtime.call.SilentNodePolicy;
import toystore.runtime.call.SocketNodeCaller;

/** Sends batches of reads over a real connection to the server of a node. */
class ReadBatchesTest {
  record Row(long number, int bytes) {}

  private static final Call<Row, String> POLL =
      Call.get("/polls/{number}", Row.class, json(String.class), BATCHED);
  private static final Call<Row, String> TICKETS = POLL.at("/tickets/{number}");
  private static final long MISSING = -404;
  private static final long COSTLY = -413;

  private final AtomicInteger barriers = new AtomicInteger();
  private final Semaphore polls = new Semaphore(Integer.MAX_VALUE / 2);
  private volatile boolean leaderless;

  private final FrontendFixtures.Server node =
      new FrontendFixtures.Server(
          new NodeRoutes()
              .serve(
                  POLL,
                  (row, call) -> {
                    call.await(_ -> polls.acquire(), Duration.ofMinutes(1));
                    return "poll after barrier " + barriers.incrementAndGet();
                  })
              .serve(TICKETS, this::ticket));
  private final SocketNodeCaller caller = new SocketNodeCaller(Duration.ofMinutes(1));
  private final ReadBatches batches = new ReadBatches(this::send, FrontendFixtures.SHIPPED.batch());
  private final ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();

  @AfterEach
  void stop() {
    polls.release(1_000);
    clients.close();
    batches.close();
    caller.close();
    node.close();
  }

  /** A row with an even number needs the barrier. */
  private String ticket(Row row, CallContext call) throws Exception {
    if (row.number() % 2 == 0) {
      call.await(this::barrier, Duration.ofMinutes(1));
    }
    if (row.number() == MISSING) {
      throw ApiException.notFound("no such row", "404", null);
    }
    call.requireCheap(() -> row.number() == COSTLY ? 1 << 20 : 0);
    return row.number() + "x".repeat(row.bytes());
  }

  private void barrier(Duration timeout) {
    barriers.incrementAndGet();
    if (leaderless) {
      throw ApiException.unavailable("no leader");
    }
  }

  private NodeReply send(CallRequest<?, ?> batch, Deadline deadline) throws InterruptedException {
    try {
      return caller.exchange(
          node.url("").toString(), batch, deadline.left(), SilentNodePolicy.NONE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<NodeReply> oneBatch(List<Row> rows) throws Exception {
    var batch = TICKETS.batch().with(rows);
    return batch.answerIn(send(batch, patient()));
  }

  private static Deadline patient() {
    return Deadline.in(Duration.ofMinutes(1));
  }

  private static List<Row> rows(long... numbers) {
    return LongStream.of(numbers).mapToObj(number -> new Row(number, 0)).toList();
  }

  @Test
  @DisplayName("The reads of a batch share one barrier, and each gets its own answer or error")
  void oneBarrier() throws Exception {
    List<NodeReply> replies = oneBatch(rows(2, MISSING, COSTLY, 4));

    assertThat(replies).extracting(NodeReply::status).containsExactly(200, 404, 413, 200);
    assertThat(TICKETS.answer().read(replies.getLast().body())).isEqualTo("4");
    assertThat(barriers).hasValue(1);
    assertThat(oneBatch(rows(2))).hasSize(1);
    assertThat(barriers).as("the next batch has a barrier of its own").hasValue(2);
  }

  @Test
  @DisplayName("A failed barrier fails each read that needs it, and no other one")
  void failedBarrier() throws Exception {
    leaderless = true;

    assertThat(oneBatch(rows(2, 3, 4)))
        .extracting(NodeReply::status)
        .containsExactly(503, 200, 503);
    assertThat(barriers).hasValue(1);
    assertThat(batches.attempt(TICKETS.with(new Row(2, 0)), patient()))
        .as("it is sent alone")
        .isNull();
  }

  @Test
  @DisplayName("Answers that do not fit into one message all arrive, each at its own client")
  void largeAnswers() throws Exception {
    int bytes = 100_000;
    List<Row> rows = LongStream.range(0, 60).mapToObj(number -> new Row(number, bytes)).toList();
    assertThat(oneBatch(rows)).hasSizeBetween(1, 10);
    assertThat(oneBatch(List.of(new Row(1, MessageFrames.MAX_BYTES))).getFirst().status())
        .isEqualTo(413);

    List<Future<NodeReply>> replies =
        rows.stream()
            .map(row -> clients.submit(() -> batches.attempt(TICKETS.with(row), patient())))
            .toList();

    for (Row row : rows) {
      assertThat(TICKETS.with(row).answerIn(replies.get((int) row.number()).get()))
          .isEqualTo(row.number() + "x".repeat(bytes));
    }
  }

  @Test
  @DisplayName("A crowd of polls waits in a queue of its own, and equal polls share their reply")
  void pollsDelayNoOtherRead() throws Exception {
    polls.drainPermits();
    List<Thread> crowd = new ArrayList<>();
    List<FutureTask<NodeReply>> replies = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      replies.add(new FutureTask<>(() -> batches.attempt(POLL.with(new Row(1, 0)), patient())));
      crowd.add(Thread.startVirtualThread(replies.getLast()));
    }
    await()
        .until(() ->
            polls.hasQueuedThreads()
                && crowd.stream().noneMatch(each -> each.getState() == Thread.State.RUNNABLE));

    NodeReply ticket = requireNonNull(batches.attempt(TICKETS.with(new Row(3, 0)), patient()));

    assertThat(TICKETS.answer().read(ticket.body())).isEqualTo("3");
    assertThat(replies).noneMatch(FutureTask::isDone);
    polls.release(1_000);
    for (FutureTask<NodeReply> reply : replies) {
      assertThat(reply.get().ok()).isTrue();
    }
    assertThat(barriers).hasValueBetween(1, 10);
  }

  @Test
  @DisplayName("A read never joins a batch that is in flight, whose barrier began before it")
  void laterReadHasLaterBarrier() throws Exception {
    polls.drainPermits();
    Future<NodeReply> first =
        clients.submit(() -> batches.attempt(POLL.with(new Row(1, 0)), patient()));
    await().until(() -> polls.getQueueLength() == 1);

    Future<NodeReply> second =
        clients.submit(() -> batches.attempt(POLL.with(new Row(1, 0)), patient()));

    await().until(() -> polls.getQueueLength() == 2);
    polls.release(2);
    assertThat(first.get().body()).isNotEqualTo(second.get().body());
  }
}
