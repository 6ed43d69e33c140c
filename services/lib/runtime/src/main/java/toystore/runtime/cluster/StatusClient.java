package toystore.runtime.cluster;

import static toystore.internal.call.Call.NOTHING;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import toystore.internal.call.CallRequest;
import toystore.internal.call.OrderCalls;
import toystore.internal.call.RefusedCallException;
import toystore.internal.message.NodeReply;
import toystore.internal.message.NodeStatus;
import toystore.internal.message.RehearsalState;
import toystore.internal.message.ReplicaHashes;
import toystore.internal.text.FailureText;
import toystore.internal.time.Deadline;
import toystore.runtime.call.HttpConnection;
import toystore.runtime.call.NodeAddress;
import toystore.runtime.call.NodeCaller;
import toystore.runtime.call.SilentNodePolicy;
import toystore.runtime.notes.BackupState;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;

/** Requests the status of individual nodes. */
public final class StatusClient {
  /** Sends one status request. */
  @FunctionalInterface
  public interface StatusCall {
    /**
     * Sends the request.
     *
     * @throws IOException if no valid response arrives within the limit
     */
    NodeReply send(Node node, Duration limit) throws IOException, InterruptedException;
  }

  private static final CallRequest<?, NodeStatus> STATUS = NodeCalls.FULL_STATUS.with(NOTHING);

  private final StoreConfig config;
  private final StatusCall call;

  /**
   * Creates a client that opens a new connection for each request. In a process that has just
   * started, this is faster than creating a full HTTP client.
   */
  public StatusClient(StoreConfig config) {
    this(config, (node, limit) -> overNewConnection(config.url(node), STATUS, limit));
  }

  /** Creates a client that sends its requests with {@code call}. */
  public StatusClient(StoreConfig config, StatusCall call) {
    this.config = config;
    this.call = call;
  }

  /**
   * Creates a client whose requests reuse the connections of {@code caller}, which saves the nodes
   * a TLS handshake for each request.
   */
  public static StatusClient over(StoreConfig config, NodeCaller caller) {
    return new StatusClient(
        config,
        (node, limit) -> caller.exchange(config.url(node), STATUS, limit, SilentNodePolicy.NONE));
  }

  private static NodeReply overNewConnection(String url, CallRequest<?, ?> request, Duration limit)
      throws IOException {
    Deadline deadline = Deadline.in(limit);
    try (HttpConnection connection =
        new HttpConnection(NodeAddress.of(url), (int) limit.toMillis())) {
      return connection.exchange(
          HttpConnection.get(URI.create(url).getRawAuthority(), request.address()),
          deadline,
          SilentNodePolicy.NONE);
    }
  }

  /**
   * Requests the status of a node, and measures the time. If the request fails, the result
   * describes the failure.
   */
  public NodeAnswer ask(Node node, Duration limit) throws InterruptedException {
    long begunMs = System.currentTimeMillis();
    long begunNanos = System.nanoTime();
    ProbeResult result = probe(node, limit);
    long tookNanos = System.nanoTime() - begunNanos;
    // Assume that the node read its clock halfway through the request.
    Long clockAheadMs =
        result instanceof ProbeResult.Answered answer
            ? Long.valueOf(answer.status().clockMs() - begunMs - tookNanos / 2_000_000)
            : null;
    return new NodeAnswer(node, result, Math.round(tookNanos / 1e4) / 1e2, clockAheadMs);
  }

  /**
   * Requests the status of a node. If the request fails, this method returns a result that
   * describes the failure.
   */
  public ProbeResult probe(Node node, Duration limit) throws InterruptedException {
    try {
      NodeStatus status = STATUS.answerIn(call.send(node, limit));
      return status.node().equals(node.name()) && status.cluster().equals(config.cluster())
          ? new ProbeResult.Answered(status)
          : new ProbeResult.Silent(
              "another node answered: "
                  + status.node()
                  + " of the cluster '"
                  + status.cluster()
                  + "'");
    } catch (RefusedCallException e) {
      return new ProbeResult.Silent("status " + e.status());
    } catch (ConnectException | NoRouteToHostException | UnknownHostException _) {
      return new ProbeResult.Refused();
    } catch (SocketTimeoutException _) {
      return new ProbeResult.Silent("no answer within " + limit.toMillis() + " ms");
    } catch (IOException e) {
      // A socket also throws an IOException if its virtual thread is interrupted.
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      return new ProbeResult.Silent(FailureText.reason(e), FailureText.isRefusedCertificate(e));
    }
  }

  /**
   * Returns the status of whichever node listens at the given node's address, even if that is a
   * different node or belongs to another store. Returns empty if the request fails.
   */
  public Optional<NodeStatus> anyStatus(Node node, Duration limit) {
    return get(node, NodeCalls.STATUS.with(NOTHING), limit);
  }

  /**
   * Requests the settings of a node. Returns empty if the node does not answer, or does not support
   * the call.
   */
  public Optional<NodeSettings> settings(Node node, Duration limit) {
    return get(node, NodeCalls.SETTINGS.with(NOTHING), limit);
  }

  /**
   * Requests the state of a front end's rehearsal (its warm-up before a sale). Returns empty in the
   * same cases as {@link #settings}.
   */
  public Optional<RehearsalState> rehearsal(Node node, Duration limit) {
    return get(node, NodeCalls.REHEARSAL.with(NOTHING), limit);
  }

  /**
   * Requests the backup state that is recorded on the host of an order replica. Returns empty in
   * the same cases as {@link #settings}.
   */
  public Optional<BackupState> backups(Node node, Duration limit) {
    return get(node, NodeCalls.BACKUPS.with(NOTHING), limit);
  }

  /**
   * Asks a replica which Raft group it belongs to. Returns empty if the replica does not answer.
   */
  public Optional<MemberGroup> group(Node node, Duration limit) {
    try {
      return Optional.of(
          answer(node, NodeCalls.GROUP.with(NOTHING), limit).requireFrom(config, node));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /**
   * Requests the hashes of an order replica's data, by which replicas are compared. Returns empty
   * in the same cases as {@link #settings}.
   */
  public Optional<ReplicaHashes> hashes(Node node, Duration limit) {
    return get(node, OrderCalls.HASHES.with(OrderCalls.HashPosition.NOW), limit);
  }

  private <T> Optional<T> get(Node node, CallRequest<?, T> request, Duration limit) {
    try {
      return Optional.of(answer(node, request, limit));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private <T> T answer(Node node, CallRequest<?, T> request, Duration limit) throws IOException {
    return request.answerIn(
        overNewConnection(NodeCalls.url(config, node, request.call()), request, limit));
  }
}
