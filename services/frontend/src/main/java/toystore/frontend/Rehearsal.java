package toystore.frontend;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import toystore.call.NodeCaller;
import toystore.call.SilentNodePolicy;
import toystore.client.Deadline;
import toystore.config.ConfigException;
import toystore.config.Role;
import toystore.config.StoreConfig;
import toystore.config.Topology;
import toystore.frontend.leader.NodeErrors;
import toystore.node.Node;
import toystore.node.Understudy;
import toystore.node.admission.Entrance;
import toystore.node.rpc.LeaderClient;
import toystore.node.rpc.LeaderObserver;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.FailureText;
import toystore.protocol.codec.Json;
import toystore.protocol.message.MessageCodec;
import toystore.protocol.message.NodeReply;
import toystore.protocol.message.RehearsalCue;
import toystore.rehearsal.Crowd;
import toystore.tls.CertificateFiles;
import toystore.tls.TokenFile;
import toystore.tls.TokenRole;

/**
 * Rehearses a sale in the idle time before its opening (docs/internals/design/opening.md). This
 * front end and the replicas of its host each run an {@link Understudy}, and a {@link Crowd} buys
 * from those. Compiled code stays, so one whole rehearsal is enough.
 */
final class Rehearsal implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(Rehearsal.class.getName());
  private static final Duration POLL = Duration.ofSeconds(3);
  private static final Duration AFTER_FAILURE = Duration.ofMinutes(1);
  private static final Duration SHORTEST = Duration.ofSeconds(20);
  private static final Duration LONGEST = Duration.ofSeconds(90);

  /** In this time before the opening, the copies stop and the compilers finish. */
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  /** Each attempt leaves a thread of Helidon behind in each node. */
  private static final int ATTEMPTS = 3;

  /** More would delay the real node's lease and its answers to other nodes. */
  private static final int BUYERS = 32;

  private static final Duration BUYERS_PAUSE = Duration.ofMillis(5);

  /** Above the ports that Linux gives to outgoing connections. */
  private static final int FIRST_PORT_BASE = 61_000;

  private static final int PORT_BASES = 4_000;

  private final Node node;
  private final Understudy understudy;
  private final NodeCaller caller;
  private final LeaderClient catalog;
  private final Entrance entrance;
  private final Thread thread;

  private final AtomicBoolean asking = new AtomicBoolean();
  private volatile Deadline nextQuestion = Deadline.in(Duration.ZERO);
  private volatile boolean hasTime;

  Rehearsal(Node node, Understudy understudy, NodeCaller caller, Entrance entrance) {
    this.node = node;
    this.understudy = understudy;
    this.caller = caller;
    // A client of its own, because it takes an older follower for the leader.
    this.catalog = LeaderClient.of(caller, node::config, Role.CATALOG, LeaderObserver.NONE);
    this.entrance = entrance;
    this.thread = Thread.ofPlatform().daemon().name("rehearsal").start(this::run);
  }

  /** The tokens of a front end that is a copy, which never learns the real ones. */
  static TokenFile tokensIn(Path directory) {
    return new TokenFile(new CertificateFiles(directory).tokens());
  }

  private void run() {
    try {
      for (int attempts = 0; attempts < ATTEMPTS; ) {
        Thread.sleep(POLL);
        Duration time = untilOpening();
        if (time.compareTo(SHORTEST) >= 0) {
          attempts =
              tryFor(Collections.min(List.of(time.minus(INTERVAL), LONGEST)))
                  ? ATTEMPTS
                  : attempts + 1;
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Asks again and again, because real buyers may come, or the opening may be moved. */
  private boolean stillHasTime() {
    if (nextQuestion.passed() && asking.compareAndSet(false, true)) {
      hasTime = untilOpening().compareTo(POLL) > 0;
      nextQuestion = Deadline.in(POLL.dividedBy(2));
      asking.set(false);
    }
    return hasTime && !entrance.isBusy();
  }

  /** Zero unless the store is idle before an opening. */
  private Duration untilOpening() {
    if (entrance.isBusy()) {
      return Duration.ZERO;
    }
    try {
      NodeReply reply = catalog.call(RehearsalCue.NEXT_OPENING, null, Deadline.in(POLL));
      return Duration.ofMillis(reply.ok() ? Json.fromJson(reply.body(), Long.class) : 0);
    } catch (ApiException | IOException _) {
      return Duration.ZERO;
    }
  }

  /** Returns false if another attempt is worthwhile. */
  private boolean tryFor(Duration length) throws InterruptedException {
    int portBase = FIRST_PORT_BASE + ThreadLocalRandom.current().nextInt(PORT_BASES);
    try {
      StoreConfig stage = node.config().forRehearsal(node.name(), portBase);
      LOG.log(Level.INFO, "a sale opens soon: rehearsing it for {0} s", length.toSeconds());
      return rehearse(stage, Deadline.in(length));
    } catch (ConfigException _) {
      LOG.log(Level.INFO, "no rehearsal, because this host lacks a catalog or an order replica");
      return true;
    } catch (IOException | ApiException e) {
      LOG.log(Level.INFO, "no rehearsal for now: {0}", FailureText.reason(e));
      Thread.sleep(AFTER_FAILURE);
      return false;
    }
  }

  private boolean rehearse(StoreConfig stage, Deadline end)
      throws IOException, InterruptedException {
    RehearsalCue cue =
        new RehearsalCue(node.name(), stage.portBase(), end.length().plus(INTERVAL).toMillis());
    List<String> replicas =
        stage.nodes().stream()
            .filter(each -> each.role() != Role.FRONTEND)
            .map(each -> node.config().url(each) + RehearsalCue.PATH)
            .toList();
    requireFreePorts(stage);
    try {
      for (String replica : replicas) {
        var _ =
            NodeErrors.bodyOfMessage(
                caller.send(replica, MessageCodec.toCbor(cue), POLL, SilentNodePolicy.NONE));
      }
      String token =
          stage.security().encrypted()
              ? tokensIn(understudy.createDirectory())
                  .add("rehearsal", TokenRole.OPERATE, Instant.now().toString())
              : null;
      var _ = understudy.follow(cue);
      Crowd crowd = new Crowd(stage.url(stage.node(node.name())), token);
      hasTime = true;
      BooleanSupplier goOn = () -> !end.passed() && stillHasTime();
      if (!crowd.addProducts(goOn)) {
        throw new IOException("the throwaway store has not started in time");
      }
      long requests = crowd.buy(BUYERS, BUYERS_PAUSE, goOn);
      LOG.log(Level.INFO, "the rehearsal has ended after {0} requests", Long.toString(requests));
      return end.passed();
    } finally {
      var _ = understudy.follow(cue.end());
      for (String replica : replicas) {
        var _ = caller.call(replica, MessageCodec.toCbor(cue.end()), POLL);
      }
    }
  }

  /** Otherwise a copy might call a program that is no copy. */
  private static void requireFreePorts(StoreConfig stage) throws IOException {
    for (Topology.Node each : stage.nodes()) {
      for (int port :
          List.of(stage.httpPort(each), stage.raftPort(each), stage.observePort(each))) {
        new ServerSocket(port, 1, InetAddress.getByName(each.host())).close();
      }
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
