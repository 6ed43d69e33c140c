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
import toystore.node.overload.HeapShare;
import toystore.pages.stream.OpenStream.Silence;
import toystore.pages.stream.StreamRequest.Topic;
import toystore.protocol.api.Restore;

/**
 * The streams of a front end. Each stream has a virtual thread that writes to its client, so a slow
 * client delays nobody else. All streams share the feeds that read from other nodes.
 */
public final class EventStreams implements PagedStreams, AutoCloseable {
  private static final System.Logger LOG = System.getLogger(EventStreams.class.getName());
  static final Header EVENTS =
      HeaderValues.createCached(HeaderNames.CONTENT_TYPE, "text/event-stream");
  static final Header NOT_STORED = HeaderValues.createCached(HeaderNames.CACHE_CONTROL, "no-store");

  /** Without this header, nginx holds events back until its buffer is full. */
  private static final Header NOT_BUFFERED = HeaderValues.createCached("X-Accel-Buffering", "no");

  private static final Duration ORDER_INTERVAL = Duration.ofMillis(100);
  private static final Duration PAGE_INTERVAL = Duration.ofMillis(250);
  private static final Duration CLUSTER_INTERVAL = Duration.ofMillis(500);

  /**
   * The state of the nodes is also read while nobody watches, so that a page that is opened after a
   * crash shows what happened before.
   */
  private static final Duration IDLE_CLUSTER_INTERVAL = Duration.ofMillis(1_500);

  /** The same while nothing happens in the store, and no alert depends on the state. */
  private static final Duration CALM_CLUSTER_INTERVAL = Duration.ofSeconds(5);

  /**
   * The pause after each write. Events that arrive in the meantime are sent together, because a
   * write costs more than the events in it.
   */
  private static final Duration WRITE_PAUSE = Duration.ofMillis(400);

  /** How often the streams are checked for a stuck client, and for a restore. */
  private static final Duration GUARD_INTERVAL = Duration.ofSeconds(1);

  private static final Duration MAX_CLOSE_TIME = Duration.ofSeconds(1);

  private static final Duration MEMORY_CHECK_INTERVAL = Duration.ofMillis(5);

  /**
   * In this time, a client that reads frees its memory, and so does a stream that was cut off.
   * Therefore no client is cut off only because another one arrives.
   */
  private static final Duration MAX_MEMORY_WAIT = Duration.ofMillis(50);

  /** The part of the heap that the events of all streams may occupy. */
  private static final int HEAP_PART = 8;

  /**
   * The limits of the streams.
   *
   * @param streams the largest number of streams that may be open at the same time
   * @param waitingBytes the size of the events that may wait for one client. The queues of all
   *     clients share their events
   * @param memory the size of all events that may wait for clients. If they are larger, the slowest
   *     clients are cut off
   * @param memoryWait how long the events may be larger before a client is cut off
   * @param write how long a client may accept no bytes
   */
  record Limits(int streams, int waitingBytes, long memory, Duration memoryWait, Duration write) {}

  /** Sends the events of one stream. */
  @FunctionalInterface
  private interface Sender {
    void send(OpenStream stream) throws IOException, InterruptedException;
  }

  private final Map<Topic, StateFeed> feeds = new EnumMap<>(Topic.class);
  private final StreamSources sources;
  private final EventMemory memory;
  private final Map<OrderView, EarlierOrders> earlierOrders = new EnumMap<>(OrderView.class);
  private final Map<OrderView, OrderFeed> orderFeeds = new EnumMap<>(OrderView.class);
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
            HeapShare.ofClients() / HEAP_PART,
            MAX_MEMORY_WAIT,
            Duration.ofSeconds(10)),
        UnaryOperator.identity());
  }

  /**
   * @param pace turns the usual time between two reads or two writes into the one to use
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
      orderFeeds.put(
          view,
          new OrderFeed(
              pace.apply(ORDER_INTERVAL),
              memory,
              (after, limit) -> {
                awaitFreeMemory();
                return orders.read(after, limit);
              }));
    }
    this.free = new Semaphore(limits.streams());
    addFeed(Topic.PRODUCTS, PAGE_INTERVAL, null, new ProductSource(sources::products));
    ClusterSource cluster = new ClusterSource(sources::glanceAtCluster);
    addFeed(
        Topic.CLUSTER,
        CLUSTER_INTERVAL,
        () ->
            cluster.isCalm() && !sources.isMonitored()
                ? CALM_CLUSTER_INTERVAL
                : IDLE_CLUSTER_INTERVAL,
        cluster);
    addFeed(Topic.VERDICT, CLUSTER_INTERVAL, null, new VerdictSource(sources::glanceAtCluster));
    addFeed(
        Topic.ORDERS,
        PAGE_INTERVAL,
        null,
        new NewestOrdersSource(count -> sources.read(OrderView.PLAIN.newest(count, false))));
  }

  private void addFeed(
      Topic topic,
      Duration interval,
      @Nullable Supplier<Duration> idleInterval,
      StateSource source) {
    feeds.put(
        topic,
        new StateFeed(
            topic.toString(),
            pace.apply(interval),
            idleInterval == null ? null : () -> pace.apply(idleInterval.get()),
            memory,
            () -> {
              awaitFreeMemory();
              return source.read();
            }));
  }

  private StateFeed feed(Topic topic) {
    return Objects.requireNonNull(feeds.get(topic), "each topic has a feed");
  }

  /** Begins to read the state of the nodes. */
  public void start() {
    feed(Topic.CLUSTER).start();
  }

  /** Answers with the state with which the stream of nodes begins. */
  public void clusterState(ServerRequest request, ServerResponse response) throws Exception {
    ApiResponses.sendData(request, response, sources.cluster());
  }

  /** Streams the products. */
  public void products(ServerRequest request, ServerResponse response) {
    follow(request, response, Set.of(Topic.PRODUCTS), Silence.OF_PROGRAM);
  }

  /** Streams the state of the nodes. */
  public void cluster(ServerRequest request, ServerResponse response) {
    follow(request, response, Set.of(Topic.CLUSTER), Silence.OF_PROGRAM);
  }

  /** Streams the topics that a page asks for. */
  public void topics(ServerRequest request, ServerResponse response) {
    follow(request, response, StreamRequest.topics(request), Silence.OF_PAGE);
  }

  /** The number of streams that are open now. */
  public int openStreams() {
    return open.size();
  }

  private void follow(
      ServerRequest request, ServerResponse response, Set<Topic> topics, Silence silence) {
    StreamRequest.requireEventsAccepted(request);
    open(
        request,
        response,
        stream -> {
          try {
            topics.forEach(topic -> feed(topic).join(stream.queue()));
            stream.sendQueue(silence);
          } finally {
            topics.forEach(topic -> feed(topic).leave(stream.queue()));
          }
        });
  }

  /** Streams every order after the position that the client names. */
  public void allOrders(ServerRequest request, ServerResponse response) throws Exception {
    StreamRequest.requireEventsAccepted(request);
    OrderView view = OrderView.of(request);
    EarlierOrders orders = Objects.requireNonNull(earlierOrders.get(view));
    OrderFeed newOrders = Objects.requireNonNull(orderFeeds.get(view));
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
            stream.sendQueue(Silence.OF_PROGRAM);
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
      PagedStream.Start start = pages.check(StreamRequest.place(request));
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
   * Waits until the events of all streams fit into their memory. If this takes too long, cuts off
   * the slowest clients, one after the other. Each thread that adds events first calls this method,
   * so the events exceed the limit by a few pages at most.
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

  /** Ends all streams, so that each client knows that it has to open its stream again. */
  @Override
  public void close() {
    closed = true;
    open.forEach(stream -> stream.queue().end(EventQueue.End.STOPPING));
    try {
      if (!free.tryAcquire(limits.streams(), MAX_CLOSE_TIME.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.log(Level.DEBUG, "{0} streams did not end in time", openStreams());
      }
    } catch (InterruptedException e) {
      // The remaining streams end without an event.
      Thread.currentThread().interrupt();
    }
    guard.close();
    restoreWatch.close();
    orderFeeds.values().forEach(OrderFeed::close);
    feeds.values().forEach(StateFeed::close);
  }
}
