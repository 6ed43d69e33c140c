package toystore.pages.stream;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.Method;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import toystore.frontend.http.OrderView;
import toystore.frontend.http.PagedStreams;
import toystore.internal.http.ApiException;
import toystore.node.access.IdentifiedClient;
import toystore.node.http.ApiResponses;
import toystore.node.overload.Bulkhead;
import toystore.node.overload.ClientHeap;
import toystore.pages.stream.OpenStream.KeepAlive;
import toystore.pages.stream.StreamRequest.Topic;
import toystore.protocol.api.Restore;

/**
 * Serves the streams of server-sent events of a front end. Each stream has a virtual thread that
 * writes to its client, so a slow client delays no other client. New data are read from the other
 * nodes once, and broadcast to all streams that need them.
 */
public final class EventStreams implements PagedStreams, AutoCloseable {
  private static final System.Logger LOG = System.getLogger(EventStreams.class.getName());
  static final Header EVENTS =
      HeaderValues.createCached(HeaderNames.CONTENT_TYPE, "text/event-stream");
  static final Header NOT_STORED = HeaderValues.createCached(HeaderNames.CACHE_CONTROL, "no-store");

  /**
   * The header that turns off buffering in nginx, which would otherwise hold events back until its
   * buffer is full.
   */
  private static final Header NOT_BUFFERED = HeaderValues.createCached("X-Accel-Buffering", "no");

  private static final Duration ORDER_INTERVAL = Duration.ofMillis(100);
  private static final Duration PAGE_INTERVAL = Duration.ofMillis(250);
  private static final Duration CLUSTER_INTERVAL = Duration.ofMillis(500);

  /**
   * The time between two reads of the nodes' state while no client streams it. The reads continue
   * so that a web page that is opened after a crash can show the earlier events.
   */
  private static final Duration IDLE_CLUSTER_INTERVAL = Duration.ofMillis(1_500);

  /**
   * Replaces {@link #IDLE_CLUSTER_INTERVAL} while the nodes' state does not change and no
   * monitoring system scrapes the metrics that are derived from it.
   */
  private static final Duration CALM_CLUSTER_INTERVAL = Duration.ofSeconds(5);

  /**
   * The pause after each write to a client. Events that arrive during the pause are sent together,
   * because the fixed cost of a write exceeds the cost of its events.
   */
  private static final Duration WRITE_PAUSE = Duration.ofMillis(400);

  /**
   * The time between two checks for clients that have stopped reading, and between two checks for a
   * restore.
   */
  private static final Duration GUARD_INTERVAL = Duration.ofSeconds(1);

  private static final Duration MAX_CLOSE_TIME = Duration.ofSeconds(1);

  private static final Duration MEMORY_CHECK_INTERVAL = Duration.ofMillis(5);

  /**
   * How long the unsent events may exceed their memory budget before the slowest client is
   * disconnected. This is long enough for a healthy client to read its events, and for a
   * disconnected stream to release its memory. A new client briefly needs extra memory for its
   * first events, and this wait keeps that peak from disconnecting anybody.
   */
  private static final Duration MAX_MEMORY_WAIT = Duration.ofMillis(50);

  /**
   * The divisor for the memory budget. The unsent events of all streams may occupy an eighth of the
   * heap that is available for clients.
   */
  private static final int HEAP_PART = 8;

  /**
   * The limits of the streams.
   *
   * @param streams the largest number of streams that may be open at the same time
   * @param waitingBytes the bytes of events that may be queued for one client. The queues of all
   *     clients share their events
   * @param memory the budget in bytes for the unsent events of all clients. If the events exceed
   *     it, the slowest clients are disconnected
   * @param memoryWait how long the events may exceed the budget before a client is disconnected
   * @param write how long a write to a client may block before the client is disconnected
   */
  record Limits(int streams, int waitingBytes, long memory, Duration memoryWait, Duration write) {}

  /** Sends the events of one stream. */
  @FunctionalInterface
  private interface Sender {
    void send(OpenStream stream) throws IOException, InterruptedException;
  }

  private final Map<Topic, StateBroadcaster> broadcasters = new EnumMap<>(Topic.class);
  private final StreamSources sources;
  private final EventMemory memory;
  private final Map<OrderView, EarlierOrders> earlierOrders = new EnumMap<>(OrderView.class);
  private final Map<OrderView, OrderBroadcaster> orderBroadcasters = new EnumMap<>(OrderView.class);
  private final RestoreWatch restoreWatch;
  private final Limits limits;
  private final Semaphore free;
  private final Set<OpenStream> open = ConcurrentHashMap.newKeySet();
  private final UnaryOperator<Duration> pace;
  private final Poller guard;
  private volatile boolean closed;

  /**
   * Creates the streams.
   *
   * @param maxStreams the largest number of streams that may be open at the same time
   */
  public EventStreams(StreamSources sources, int maxStreams) {
    this(
        sources,
        new Limits(
            maxStreams,
            1 << 20,
            ClientHeap.bytes() / HEAP_PART,
            MAX_MEMORY_WAIT,
            Duration.ofSeconds(10)),
        UnaryOperator.identity());
  }

  /**
   * Creates the streams with custom limits and timing.
   *
   * @param pace maps each default interval between two reads or two writes to the interval to use
   */
  EventStreams(StreamSources sources, Limits limits, UnaryOperator<Duration> pace) {
    this.pace = pace;
    this.guard =
        new Poller(
            "stuck clients",
            pace.apply(GUARD_INTERVAL),
            () -> openStreams() > 0,
            this::endStuckStreams);
    this.sources = sources;
    this.limits = limits;
    this.memory = new EventMemory(limits.memory());
    this.restoreWatch = new RestoreWatch(sources, pace.apply(GUARD_INTERVAL));
    for (OrderView view : OrderView.values()) {
      EarlierOrders orders = new EarlierOrders(sources, view, memory, this::awaitFreeMemory);
      earlierOrders.put(view, orders);
      orderBroadcasters.put(
          view,
          new OrderBroadcaster(
              pace.apply(ORDER_INTERVAL),
              memory,
              (after, limit) -> {
                awaitFreeMemory();
                return orders.read(after, limit);
              }));
    }
    this.free = new Semaphore(limits.streams());
    addBroadcaster(Topic.PRODUCTS, PAGE_INTERVAL, null, new ProductSource(sources::products));
    ClusterSource cluster = new ClusterSource(sources::glanceAtCluster);
    addBroadcaster(
        Topic.CLUSTER,
        CLUSTER_INTERVAL,
        () ->
            cluster.isCalm() && !sources.isMonitored()
                ? CALM_CLUSTER_INTERVAL
                : IDLE_CLUSTER_INTERVAL,
        cluster);
    addBroadcaster(
        Topic.VERDICT, CLUSTER_INTERVAL, null, new VerdictSource(sources::glanceAtCluster));
    addBroadcaster(
        Topic.ORDERS,
        PAGE_INTERVAL,
        null,
        new NewestOrdersSource(count -> sources.read(OrderView.PLAIN.newest(count, false))));
  }

  private void addBroadcaster(
      Topic topic,
      Duration interval,
      @Nullable Supplier<Duration> idleInterval,
      StateSource source) {
    broadcasters.put(
        topic,
        new StateBroadcaster(
            topic.toString(),
            pace.apply(interval),
            idleInterval == null ? null : () -> pace.apply(idleInterval.get()),
            memory,
            () -> {
              awaitFreeMemory();
              return source.read();
            }));
  }

  private StateBroadcaster broadcaster(Topic topic) {
    return Objects.requireNonNull(broadcasters.get(topic), "each topic has a feed");
  }

  /** Starts polling the state of the nodes. */
  public void start() {
    broadcaster(Topic.CLUSTER).start();
  }

  /**
   * Answers {@code GET /cluster} with the current state of the nodes. The cluster stream sends the
   * same data to a new client.
   */
  public void clusterState(ServerRequest request, ServerResponse response) throws Exception {
    ApiResponses.sendData(request, response, sources.cluster());
  }

  /** Streams the products. */
  public void products(ServerRequest request, ServerResponse response) {
    follow(request, response, Set.of(Topic.PRODUCTS), KeepAlive.OF_PROGRAM);
  }

  /** Streams the state of the nodes. */
  public void cluster(ServerRequest request, ServerResponse response) {
    follow(request, response, Set.of(Topic.CLUSTER), KeepAlive.OF_PROGRAM);
  }

  /** Streams the topics that a web page requests, on one connection. */
  public void topics(ServerRequest request, ServerResponse response) {
    follow(request, response, StreamRequest.topics(request), KeepAlive.OF_PAGE);
  }

  /** Returns the number of open streams. */
  public int openStreams() {
    return open.size();
  }

  private void follow(
      ServerRequest request, ServerResponse response, Set<Topic> topics, KeepAlive keepAlive) {
    StreamRequest.requireEventsAccepted(request);
    open(
        request,
        response,
        stream -> {
          try {
            topics.forEach(topic -> broadcaster(topic).join(stream.queue()));
            stream.sendQueue(keepAlive);
          } finally {
            topics.forEach(topic -> broadcaster(topic).leave(stream.queue()));
          }
        });
  }

  /**
   * Streams every order after the order number that the client requests: first the existing orders,
   * and then new orders as they are placed.
   */
  public void allOrders(ServerRequest request, ServerResponse response) throws Exception {
    StreamRequest.requireEventsAccepted(request);
    OrderView view = OrderView.of(request);
    EarlierOrders orders = Objects.requireNonNull(earlierOrders.get(view));
    OrderBroadcaster newOrders = Objects.requireNonNull(orderBroadcasters.get(view));
    long resumed = StreamRequest.position(request);
    List<Restore> restores = restoreWatch.read();
    List<Restore> concerning = restores.stream().filter(one -> one.concerns(resumed)).toList();
    long after = orders.check(resumed, concerning);
    open(
        request,
        response,
        stream -> {
          try {
            restoreWatch.add(stream, restores);
            for (Restore restore : concerning) {
              stream.write(SseEvent.of("restored", restore));
            }
            stream.write(SseEvent.start(after, restores));
            long position = orders.sendUntilNow(stream, after);
            long joinedAt = newOrders.join(stream.queue(), position);
            orders.sendUntil(stream, position, joinedAt);
            stream.sendQueue(KeepAlive.OF_PROGRAM);
          } finally {
            newOrders.leave(stream.queue());
            restoreWatch.remove(stream);
          }
        });
  }

  @Override
  public Handler paged(Function<ServerRequest, Source> sources, int pageSize) {
    Semaphore reads = new Semaphore(PagedStream.READS, true);
    Bulkhead longPages = new Bulkhead("readers of long pages");
    return (request, response) -> {
      StreamRequest.requireEventsAccepted(request);
      PagedStream pages =
          new PagedStream(
              sources.apply(request), pageSize, memory, this::awaitFreeMemory, reads, longPages);
      PagedStream.Start start = pages.check(StreamRequest.cursor(request));
      open(request, response, stream -> pages.send(stream, start));
    };
  }

  private void open(ServerRequest request, ServerResponse response, Sender sender) {
    response.header(EVENTS).header(NOT_STORED).header(NOT_BUFFERED);
    if (request.prologue().method().equals(Method.HEAD)) {
      response.send();
      return;
    }
    if (closed) {
      throw ApiException.unavailable("this front end stops");
    }
    if (!free.tryAcquire()) {
      throw ApiException.unavailable(
          "too many streams are open; this front end allows " + limits.streams());
    }
    IdentifiedClient client = IdentifiedClient.current();
    BooleanSupplier permitted = client == null ? () -> true : client.permitted();
    try (OutputStream out = response.outputStream();
        EventQueue queue = new EventQueue(limits.waitingBytes())) {
      OpenStream stream = new OpenStream(queue, out, permitted, pace.apply(WRITE_PAUSE));
      open.add(stream);
      try {
        if (closed) {
          stream.queue().end(EventQueue.End.STOPPING);
        }
        guard.wake();
        stream.write(SseEvent.RETRY);
        sender.send(stream);
      } finally {
        open.remove(stream);
      }
    } catch (IOException | InterruptedException | RuntimeException e) {
      // Usually the client has closed the connection. An error response is no longer possible.
      LOG.log(Level.DEBUG, "a stream has ended early", e);
      throw new CloseConnectionException("a stream has ended early", e);
    } finally {
      free.release();
    }
  }

  private boolean endStuckStreams() {
    open.stream()
        .filter(stream -> stream.stuckFor().compareTo(limits.write()) > 0)
        .forEach(OpenStream::cutOff);
    return false;
  }

  /**
   * Waits until the unsent events of all streams fit into their memory budget. If this takes too
   * long, disconnects the slowest clients, one after the other. Each thread that adds events first
   * calls this method, so the events exceed the budget by a few pages at most.
   */
  private void awaitFreeMemory() throws InterruptedException {
    long begun = System.nanoTime();
    while (memory.isFull()) {
      if (System.nanoTime() - begun > limits.memoryWait().toNanos()) {
        open.stream()
            .max(Comparator.comparing(OpenStream::stuckFor))
            .filter(stream -> !stream.stuckFor().isZero())
            .ifPresent(OpenStream::cutOff);
        begun = System.nanoTime();
      }
      Thread.sleep(MEMORY_CHECK_INTERVAL);
    }
  }

  /** Ends all streams with a final event that tells each client to open its stream again. */
  @Override
  public void close() {
    closed = true;
    open.forEach(stream -> stream.queue().end(EventQueue.End.STOPPING));
    try {
      if (!free.tryAcquire(limits.streams(), MAX_CLOSE_TIME.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.log(Level.DEBUG, "{0} streams did not end in time", openStreams());
      }
    } catch (InterruptedException e) {
      // Stop waiting. The remaining streams end without their final event.
      Thread.currentThread().interrupt();
    }
    guard.close();
    restoreWatch.close();
    orderBroadcasters.values().forEach(OrderBroadcaster::close);
    broadcasters.values().forEach(StateBroadcaster::close);
  }
}
