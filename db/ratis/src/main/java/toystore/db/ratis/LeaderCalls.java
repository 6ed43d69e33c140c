package toystore.db.ratis;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.client.GrpcClientRpc;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;
import toystore.db.log.ReplicatedLog;
import toystore.db.log.patience.Patience;

/** Sends requests of this member to the leader, as a client of Ratis. */
final class LeaderCalls implements Closeable {
  private static final Duration RETRY_TIME = Duration.ofSeconds(1);
  private static final Executor AFTER_PAUSE =
      CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS);

  private final ClientId client = ClientId.randomId();
  private final RaftServer server;
  private final RaftGroupId group;
  private final GrpcClientRpc rpc;
  private final Patience patience;
  private final PeerConnections connections;

  LeaderCalls(RaftServer server, RaftGroupId group, Collection<RaftPeer> peers) {
    this.server = server;
    this.group = group;
    RatisTransport transport = (RatisTransport) server.getFactory();
    this.patience = transport.patience();
    this.rpc = transport.newRaftClientRpc(client, server.getProperties());
    rpc.addRaftPeers(peers);
    this.connections = PeerConnections.of(rpc, patience);
  }

  PeerConnections connections() {
    return connections;
  }

  /**
   * Makes the leader commit an entry that changes nothing, and returns the index of the entry.
   *
   * <p>After a change of the leader, the first request can fail: the connection leads to a process
   * that has ended, or this member does not know the new leader yet. This method therefore retries
   * for {@link #RETRY_TIME}. It is harmless if a retry commits a second entry.
   */
  CompletableFuture<Long> commitNoOp() {
    return commitNoOp(System.nanoTime() + RETRY_TIME.toNanos());
  }

  private CompletableFuture<Long> commitNoOp(long retryUntil) {
    return requestNoOp()
        .exceptionallyCompose(e ->
            System.nanoTime() - retryUntil > 0
                ? CompletableFuture.failedFuture(e)
                : CompletableFuture.supplyAsync(() -> commitNoOp(retryUntil), AFTER_PAUSE)
                    .thenCompose(retry -> retry));
  }

  private CompletableFuture<Long> requestNoOp() {
    RaftPeerId leader;
    try {
      leader = leader();
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(client)
            .setServerId(leader)
            .setGroupId(group)
            .setCallId(CallId.getAndIncrement())
            .setMessage(new Submission(new byte[0], ReplicatedLog.ANY_TERM))
            .setType(RaftClientRequest.writeRequestType())
            .build();
    return rpc.sendRequestAsyncUnordered(request)
        .orTimeout(
            patience.stretch(RatisProperties.REQUEST_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS)
        .handle((reply, e) -> {
          if (e != null) {
            connections.reconnectUnlessConnecting(leader);
            throw new CompletionException(new IOException(leader + " does not answer", e));
          }
          return requireSuccess(leader, reply).getLogIndex();
        });
  }

  /**
   * Replaces the configuration of the group, unless it has changed in the meantime.
   *
   * @param current the configuration that is replaced
   * @throws IOException if the leader does not accept the new configuration now
   */
  void changeConfiguration(List<RaftPeer> current, List<RaftPeer> changed) throws IOException {
    RaftPeerId leader = leader();
    SetConfigurationRequest.Arguments arguments = compareAndSet(current, changed);
    try {
      var _ =
          requireSuccess(
              leader,
              rpc.sendRequest(
                  new SetConfigurationRequest(
                      client, leader, group, CallId.getAndIncrement(), arguments)));
    } catch (IOException e) {
      connections.reconnectUnlessConnecting(leader);
      throw e;
    } catch (CompletionException e) {
      throw new IOException(e.getCause());
    }
  }

  /**
   * Returns the arguments for a change of the configuration that fails unless the members are still
   * {@code current}.
   */
  static SetConfigurationRequest.Arguments compareAndSet(
      List<RaftPeer> current, List<RaftPeer> changed) {
    return SetConfigurationRequest.Arguments.newBuilder()
        .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
        .setServersInCurrentConf(current)
        .setServersInNewConf(changed)
        .build();
  }

  private RaftPeerId leader() throws IOException {
    RaftServer.Division division = server.getDivision(group);
    RaftPeerId leader = division.getInfo().getLeaderId();
    if (leader == null) {
      throw new IOException("this member knows no leader");
    }
    RaftPeer peer = division.getRaftConf().getPeer(leader);
    if (peer == null) {
      throw new IOException("this member does not know the address of " + leader + " yet");
    }
    // The leader may have joined the group after this member started, so the client may not have
    // its address yet.
    connections.add(peer);
    return leader;
  }

  private static RaftClientReply requireSuccess(RaftPeerId leader, RaftClientReply reply) {
    if (!reply.isSuccess()) {
      throw new CompletionException(
          new IOException(leader + " has refused the request", reply.getException()));
    }
    return reply;
  }

  @Override
  public void close() throws IOException {
    connections.close();
    rpc.close();
  }
}
