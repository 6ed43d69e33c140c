package toystore.db.ratis;

import static toystore.db.ratis.RatisInternals.field;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.grpc.client.GrpcClientRpc;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.util.PeerProxyMap;
import org.apache.ratis.util.TimeDuration;
import toystore.db.log.patience.Patience;

/**
 * The connections that Ratis has opened to other members. Ratis never gives up a silent connection,
 * waits 3 s for each one that it closes, and keeps the first address of a member. This class
 * replaces and ends connections without waiting. Thread-safe.
 */
final class PeerConnections implements AutoCloseable {
  /**
   * How long a connection may be silent or incomplete. After a partition, TCP and gRPC would pause
   * for about as long as the partition has lasted.
   */
  private static final Duration MAX_SILENCE = Duration.ofSeconds(2);

  private final PeerProxyMap<?> proxies;
  private final Map<?, ?> entries;
  private final AtomicBoolean closed;
  private final Patience patience;
  private final List<String> channelFields;

  /** When the connections to each member were new or last worked, by {@link System#nanoTime}. */
  private final Map<RaftPeerId, Long> trustedSince = new HashMap<>();

  private PeerConnections(PeerProxyMap<?> proxies, Patience patience, String... channelFields) {
    this.patience = patience;
    this.proxies = proxies;
    this.entries = (Map<?, ?>) field(proxies, "peers");
    this.closed = (AtomicBoolean) field(proxies, "closed");
    this.channelFields = List.of(channelFields);
  }

  /** The connections for votes, entries and heartbeats. */
  static PeerConnections of(GrpcServicesImpl server, Patience patience) {
    return new PeerConnections(server.getProxies(), patience, "channel", "hbChannel");
  }

  /** The connections for {@link LeaderCalls}. */
  static PeerConnections of(GrpcClientRpc client, Patience patience) {
    return new PeerConnections(client.getProxies(), patience, "clientChannel", "adminChannel");
  }

  /**
   * Connects to a member, so that an election needs no handshake first, and replaces connections
   * that have not worked for {@link #MAX_SILENCE}. Call this method regularly.
   *
   * @param silentMs how long the member has not responded, or 0 if no response is due
   */
  synchronized void keepAlive(RaftPeerId member, long silentMs) {
    long now = System.nanoTime();
    long since = trustedSince.computeIfAbsent(member, _ -> now);
    boolean connected =
        channels(member).stream().allMatch(c -> c.getState(true) == ConnectivityState.READY);
    if (connected) {
      since += Math.max(0, now - Duration.ofMillis(silentMs).toNanos() - since);
      trustedSince.put(member, since);
    }
    if (patience.isOverdue(now - since, MAX_SILENCE.toNanos())) {
      reconnect(member);
    }
  }

  /**
   * Adds the extra time of {@link Patience} to the time limit of the next request for a vote. Ratis
   * fixes that limit when it connects, so no vote of a slow member would ever count.
   */
  void stretchTimeout(RaftPeerId member) throws IOException {
    long limitMs = patience.stretch(RatisProperties.REQUEST_TIMEOUT).toMillis();
    RatisInternals.set(
        proxies.getProxy(member),
        "requestTimeoutDuration",
        TimeDuration.valueOf(limitMs, TimeUnit.MILLISECONDS));
  }

  /** Whether the last attempt to connect has failed, as it does when the process has ended. */
  synchronized boolean isRefused(RaftPeerId member) {
    return channels(member).stream()
        .anyMatch(c -> c.getState(true) == ConnectivityState.TRANSIENT_FAILURE);
  }

  /** Replaces the connections after a failed request, unless they are still being established. */
  synchronized void requestFailed(RaftPeerId member) {
    if (channels(member).stream().anyMatch(c -> c.getState(false) == ConnectivityState.READY)) {
      reconnect(member);
    }
  }

  /**
   * Replaces the connections, unless one is being established for less than {@link #MAX_SILENCE}.
   * Otherwise a handshake that takes longer than a request may would never end.
   */
  synchronized void reconnectUnlessConnecting(RaftPeerId member) {
    Long since = trustedSince.get(member);
    boolean young =
        since != null && !patience.isOverdue(System.nanoTime() - since, MAX_SILENCE.toNanos());
    if (!young
        || channels(member).stream()
            .noneMatch(c -> c.getState(false) == ConnectivityState.CONNECTING)) {
      reconnect(member);
    }
  }

  /** Fails all pending requests to this member. The next request opens a new connection. */
  synchronized void reconnect(RaftPeerId member) {
    Object entry = entries.get(member);
    if (entry != null) {
      replace((RaftPeer) field(entry, "peer"));
    }
  }

  /** Uses the address of this member from now on. */
  synchronized void moveTo(RaftPeer member) {
    Object entry = entries.get(member.getId());
    if (entry == null
        || !((RaftPeer) field(entry, "peer")).getAddress().equals(member.getAddress())) {
      replace(member);
    }
  }

  /**
   * Unlike {@link PeerProxyMap#resetProxy}, this method leaves the old entry open. An appender that
   * finds a closed entry keeps its failed stream forever.
   */
  private void replace(RaftPeer member) {
    List<ManagedChannel> old = channels(member.getId());
    // A thread that misses the entry looks again with this lock.
    synchronized (field(proxies, "resetLock")) {
      entries.remove(member.getId());
      proxies.addRaftPeers(member);
    }
    trustedSince.put(member.getId(), System.nanoTime());
    old.forEach(ManagedChannel::shutdownNow);
  }

  /** Adds a member, unless it has an address already. */
  synchronized void add(RaftPeer member) {
    proxies.addRaftPeers(member);
  }

  private List<ManagedChannel> channels(RaftPeerId member) {
    if (closed.get() || !entries.containsKey(member)) {
      return List.of();
    }
    try {
      Object proxy = proxies.getProxy(member);
      return channelFields.stream().map(name -> (ManagedChannel) field(proxy, name)).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Ends all connections at once. Ratis then opens no new ones, and has none to wait for. */
  @Override
  public synchronized void close() {
    entries.keySet().forEach(id -> channels((RaftPeerId) id).forEach(ManagedChannel::shutdownNow));
    closed.set(true);
  }
}
