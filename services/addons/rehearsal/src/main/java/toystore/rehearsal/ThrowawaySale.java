package toystore.rehearsal;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import toystore.frontend.token.ClientTokens;
import toystore.internal.http.ApiException;
import toystore.internal.message.RehearsalCue;
import toystore.internal.text.FailureText;
import toystore.node.RehearsalCopy;
import toystore.rehearsal.crowd.Crowd;
import toystore.runtime.authority.TokenRole;
import toystore.runtime.call.NodeCaller;
import toystore.runtime.call.SilentNodePolicy;
import toystore.runtime.cluster.NodeCalls;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;

/**
 * Runs the simulated sale of a rehearsal, which warms up the JVMs. It starts a temporary copy of
 * the node ({@link RehearsalCopy}) in this front end and in each replica on the same host. A {@link
 * Crowd} of simulated buyers then buys from these copies until the sale is closed. Each step waits
 * while the rehearsal is paused.
 */
final class ThrowawaySale implements RehearsalRun.Sale {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final Duration BUYERS_PAUSE = Duration.ofMillis(5);
  private static final Duration PERMISSION_POLL = Duration.ofMillis(50);

  /**
   * The delay between starting the copies of two nodes. If real buyers arrive, the rehearsal
   * pauses, but a copy that is starting cannot be paused. The delay keeps the number of copies that
   * are starting at once small.
   */
  private static final Duration BETWEEN_STARTS = Duration.ofMillis(300);

  private final StoreConfig copyConfig;
  private final RehearsalCue cue;
  private final List<String> replicas;
  private final NodeCaller caller;
  private final RehearsalCopy rehearsalCopy;
  private final IntPredicate permitted;
  private final Thread thread;
  private volatile @Nullable Crowd crowd;
  private volatile @Nullable String failure;
  private volatile boolean closed;

  /**
   * Starts the sale on a new thread.
   *
   * @param real the settings of the real store
   * @param cue the message that tells a node to start its copy
   * @param permitted returns whether the buyer with the given index may send a request now
   */
  ThrowawaySale(
      StoreConfig real,
      RehearsalCue cue,
      NodeCaller caller,
      RehearsalCopy rehearsalCopy,
      IntPredicate permitted) {
    this.copyConfig = real.forRehearsal(cue.frontEnd(), cue.portBase());
    this.cue = cue;
    this.replicas =
        copyConfig.nodes().stream()
            .filter(node -> node.role() != Role.FRONTEND)
            .map(real::url)
            .toList();
    this.caller = caller;
    this.rehearsalCopy = rehearsalCopy;
    this.permitted = permitted;
    this.thread = Thread.ofPlatform().daemon().name("rehearsal-sale").start(this::run);
  }

  private void run() {
    try {
      requireFreePorts();
      startCopiesAndBuy();
    } catch (IOException | ApiException e) {
      failure = FailureText.reason(e);
    } catch (InterruptedException _) {
      // The sale was closed.
    } finally {
      // Tell all nodes to stop their copies. Only this thread sends the start and stop messages, so
      // no start can be sent after the stop.
      var _ = rehearsalCopy.applyCue(cue.end());
      for (String replica : replicas) {
        var _ = caller.askLater(replica, NodeCalls.CUE_REHEARSAL.with(cue.end()), TIMEOUT);
      }
    }
  }

  private void startCopiesAndBuy() throws IOException, InterruptedException {
    for (String replica : replicas) {
      if (!awaitPermission(0)) {
        return;
      }
      var start = NodeCalls.CUE_REHEARSAL.with(cue);
      var _ = start.answerIn(caller.exchange(replica, start, TIMEOUT, SilentNodePolicy.NONE));
      Thread.sleep(BETWEEN_STARTS);
    }
    if (!awaitPermission(0)) {
      return;
    }
    String token =
        copyConfig.security().encrypted()
            ? ClientTokens.fileIn(rehearsalCopy.createDirectory())
                .add("rehearsal", TokenRole.OPERATE, Instant.now().toString())
            : null;
    var _ = rehearsalCopy.applyCue(cue);
    Crowd buyers = new Crowd(copyConfig.url(copyConfig.node(cue.frontEnd())), token);
    crowd = buyers;
    if (buyers.addProducts(this::awaitPermission)) {
      buyers.buy(RehearsalPace.BUYERS, BUYERS_PAUSE, this::awaitPermission);
    }
  }

  private boolean awaitPermission(int buyer) throws InterruptedException {
    while (!closed && !permitted.test(buyer)) {
      Thread.sleep(PERMISSION_POLL);
    }
    return !closed;
  }

  /**
   * Throws if a port of the copies is already in use. Otherwise a copy might send requests to an
   * unrelated program that listens on that port.
   */
  private void requireFreePorts() throws IOException {
    for (Topology.Node each : copyConfig.nodes()) {
      for (int port :
          List.of(
              copyConfig.httpPort(each), copyConfig.raftPort(each), copyConfig.observePort(each))) {
        new ServerSocket(port, 1, InetAddress.getByName(each.host())).close();
      }
    }
  }

  @Override
  public long requests() {
    Crowd buyers = crowd;
    return buyers == null ? 0 : buyers.successes();
  }

  @Override
  public @Nullable String failure() {
    return failure;
  }

  /** Ends the sale. The copies then stop and delete their files in the background. */
  @Override
  public void close() {
    closed = true;
    try {
      // Interrupt the thread only if it does not end by itself, because an interrupt could abort a
      // start or stop message, or the creation of a file.
      if (!thread.join(TIMEOUT)) {
        thread.interrupt();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
