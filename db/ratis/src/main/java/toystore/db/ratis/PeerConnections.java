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
 * Manages the connections that Ratis has opened to other members. Ratis never gives up a silent
 * connection, waits 3 s for each connection that it closes, and keeps using the first address that
 * it has learned for a member. This class replaces and closes connections without waiting.
 * Thread-safe.
 */
final class PeerConnections implements AutoCloseable {
  /**
   * How long a connection may stay silent, or may take to be established, before it is replaced.
   * Without a replacement, the backoff of TCP and gRPC would delay traffic after a network
   * partition for about as long as the partition has lasted.
   */
  private static final Duration MAX_SILENCE = Duration.ofSeconds(2);

  private final PeerProxyMap<?> proxies;
  private final Map<?, ?> entries;
  private final AtomicBoolean closed;
  private final Patience patience;
  private final List<String> channelFields;

  /**
   * For each member, the time at which its connections were created or last worked, as a value of
   * {@link System#nanoTime}.
   */
  private final Map<RaftPeerId, Long> trustedSince = new HashMap<>();

  private PeerConnections(PeerProxyMap<?> proxies, Patience patience, String... channelFields) {
    this.patience = patience;
    this.proxies = proxies;
    this.entries = (Map<?, ?>) field(proxies, "peers");
    this.closed = (AtomicBoolean) field(proxies, "closed");
    this.channelFields = List.of(channelFields);
  }

  /** Returns the connections that carry votes, entries and heartbeats. */
  static PeerConnections of(GrpcServicesImpl server, Patience patience) {
    return new PeerConnections(server.getProxies(), patience, "channel", "hbChannel");
  }

  /** Returns the connections that {@link LeaderCalls} uses. */
  static PeerConnections of(GrpcClientRpc client, Patience patience) {
    return new PeerConnections(client.getProxies(), patience, "clientChannel", "adminChannel");
  }

  /**
   * Keeps the connections to a member open, so that an election does not have to wait for a
   * handshake. Replaces connections that have not worked for {@link #MAX_SILENCE}. Call this method
   * regularly.
   *
   * @param silentMs how long the member has not responded, or 0 if no response is expected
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
   * Lengthens the timeout of the next vote request to a member, by the extra time that {@link
   * Patience} allows for slow machines. Ratis sets that timeout only once, when it connects, so
   * every vote request to a slow member would time out.
   */
  void stretchTimeout(RaftPeerId member) throws IOException {
    long limitMs = patience.stretch(RatisProperties.REQUEST_TIMEOUT).toMillis();
    RatisInternals.set(
        proxies.getProxy(member),
        "requestTimeoutDuration",
        TimeDuration.valueOf(limitMs, TimeUnit.MILLISECONDS));
  }

  /**
   * Returns whether the last attempt to connect to a member has failed, as it does when the
   * member's process has ended.
   */
  synchronized boolean isRefused(RaftPeerId member) {
    return channels(member).stream()
        .anyMatch(c -> c.getState(true) == ConnectivityState.TRANSIENT_FAILURE);
  }

  /**
   * Replaces the connections to a member after a request to it has failed. Does nothing unless at
   * least one of the connections is established.
   */
  synchronized void requestFailed(RaftPeerId member) {
    if (channels(member).stream().anyMatch(c -> c.getState(false) == ConnectivityState.READY)) {
      reconnect(member);
    }
  }

  /**
   * Replaces the connections to a member, unless a connection attempt is in progress and began less
   * than {@link #MAX_SILENCE} ago. Without this exception, a handshake that takes longer than the
   * request timeout would be restarted again and again, and would never finish.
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

  /**
   * Closes the connections to a member, which fails all pending requests to it. The next request
   * opens a new connection.
   */
  synchronized void reconnect(RaftPeerId member) {
    Object entry = entries.get(member);
    if (entry != null) {
      replace((RaftPeer) field(entry, "peer"));
    }
  }

  /**
   * Switches to the address in {@code member}, and replaces the connections if that address has
   * changed.
   */
  synchronized void moveTo(RaftPeer member) {
    Object entry = entries.get(member.getId());
    if (entry == null
        || !((RaftPeer) field(entry, "peer")).getAddress().equals(member.getAddress())) {
      replace(member);
    }
  }

  /**
   * Replaces the member's entry in the proxy map of Ratis, and shuts down the old gRPC channels.
   * Unlike {@link PeerProxyMap#resetProxy}, this method does not close the old map entry itself. If
   * one of Ratis's log appenders found a closed map entry, it would keep its failed stream forever.
   */
  private void replace(RaftPeer member) {
    List<ManagedChannel> old = channels(member.getId());
    // A thread of Ratis that does not find the map entry repeats its lookup under this lock. It
    // therefore never fails between the removal and the addition.
    synchronized (field(proxies, "resetLock")) {
      entries.remove(member.getId());
      proxies.addRaftPeers(member);
    }
    trustedSince.put(member.getId(), System.nanoTime());
    old.forEach(ManagedChannel::shutdownNow);
  }

  /** Registers the address of a member, unless an address is already registered for it. */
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

  /**
   * Closes all connections immediately. Ratis then opens no new connections, and does not have to
   * wait for any when it shuts down.
   */
  @Override
  public synchronized void close() {
    entries.keySet().forEach(id -> channels((RaftPeerId) id).forEach(ManagedChannel::shutdownNow));
    closed.set(true);
  }
}
