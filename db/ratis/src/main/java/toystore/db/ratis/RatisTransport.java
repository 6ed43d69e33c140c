package toystore.db.ratis;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.util.MemoizedSupplier;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogListener;
import toystore.db.log.LogSettings;
import toystore.db.log.patience.MessageGaps;
import toystore.db.log.patience.Patience;
import toystore.db.log.tls.ProcessCertificate;

/**
 * The gRPC transport of Ratis. {@link EntryAppender}, {@link EntryReceiver}, {@link VoteRequests}
 * and {@link PeerConnections} correct its faults.
 *
 * <p>Entries and replies are deliberately not handled on the network threads that receive them.
 * Doing so gains only 3 % in performance, and a lock of Ratis could then block the threads that all
 * connections share.
 */
final class RatisTransport extends GrpcFactory {
  private static final String SETTINGS = LogSettings.class.getName();
  private static final String LISTENER = LogListener.class.getName();

  private final Set<EntryAppender> appenders = ConcurrentHashMap.newKeySet();

  private final VoteRequests votes = new VoteRequests();

  private final Patience patience;
  private final MessageGaps gaps;
  private final LogListener listener;

  /**
   * The real gRPC services, for which Ratis gets only a proxy. Null until Ratis has created its
   * server.
   */
  private volatile @Nullable GrpcServicesImpl services;

  /**
   * The connections to the other members. They are created at their first use, because the Ratis
   * server has no id yet when it creates its transport.
   */
  private final Supplier<PeerConnections> connections =
      MemoizedSupplier.valueOf(() -> PeerConnections.of(services(), patience()));

  private RatisTransport(Parameters parameters) {
    super(parameters);
    LogSettings settings = parameters.getNonNull(SETTINGS, LogSettings.class);
    this.listener = parameters.getNonNull(LISTENER, LogListener.class);
    this.patience = settings.patience();
    this.gaps = new MessageGaps(patience, settings.electionTimeoutMin());
  }

  /**
   * The RPC type that selects this transport. {@link RatisProperties} passes the name of this class
   * to Ratis, which creates the instance.
   */
  public static final class Type implements RpcType {
    @Override
    public String name() {
      return getClass().getName();
    }

    @Override
    public RatisTransport newFactory(Parameters parameters) {
      return new RatisTransport(parameters);
    }
  }

  /**
   * Returns the parameters with which Ratis creates this transport. If this member has a
   * certificate, they make all connections use mutual TLS, and only members of the same group may
   * connect. Ratis checks that the certificate of another member is valid for that member's host.
   */
  static Parameters parameters(LogSettings settings, LogListener listener) {
    Parameters parameters = new Parameters();
    parameters.put(SETTINGS, settings, LogSettings.class);
    parameters.put(LISTENER, listener, LogListener.class);
    ProcessCertificate certificate = settings.certificate();
    if (certificate != null) {
      GrpcConfigKeys.TLS.setConf(
          parameters,
          GrpcTlsConfig.newBuilder()
              .setKeyManager(certificate.keyManager())
              .setTrustManager(certificate.trustManager(certificate::hasSameRole))
              .setMutualTls(true)
              // The default provider is a native library, which needs libgcc_s and a /tmp that
              // allows execution.
              .setSslProvider(SslProvider.JDK)
              .build());
    }
    return parameters;
  }

  @Override
  public GrpcServices newRaftServerRpc(RaftServer server) {
    GrpcServicesImpl original =
        (GrpcServicesImpl) super.newRaftServerRpc(EntryReceiver.inFrontOf(server));
    services = original;

    return (GrpcServices)
        Proxy.newProxyInstance(
            GrpcServices.class.getClassLoader(),
            new Class<?>[] {GrpcServices.class},
            (_, method, arguments) ->
                method.getName().equals("requestVote")
                    ? requestVote(server, (RequestVoteRequestProto) arguments[0])
                    : RatisInternals.forward(original, method, arguments));
  }

  private RequestVoteReplyProto requestVote(RaftServer server, RequestVoteRequestProto request)
      throws IOException {
    RaftPeerId voter = RaftPeerId.valueOf(request.getServerRequest().getReplyId());
    RaftServer.Division candidate =
        server.getDivision(ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId()));
    return votes.send(
        candidate,
        voter,
        () -> {
          try {
            connections().stretchTimeout(voter);
            Timestamp begun = Timestamp.currentTime();
            RequestVoteReplyProto reply = services().requestVote(request);
            PatientTimeouts.afterVote(candidate, begun.elapsedTimeMs());
            // Clear the flag with which a reply tells the candidate to shut down. A leader sets it
            // for each candidate that is not in the group, even for a new member that the leader is
            // about to add.
            return reply.toBuilder().setShouldShutdown(false).build();
          } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED) {
              connections().requestFailed(voter);
            }
            throw e;
          }
        });
  }

  static RatisTransport of(RaftServer.Division division) {
    return (RatisTransport) division.getRaftServer().getFactory();
  }

  GrpcServicesImpl services() {
    return Objects.requireNonNull(services);
  }

  /** See {@link LogListener#serves}. */
  boolean serves() {
    return listener.serves();
  }

  Patience patience() {
    return patience;
  }

  /**
   * Returns the observer that detects delayed messages. Callers must report to it each message
   * between a leader and a follower.
   */
  MessageGaps gaps() {
    return gaps;
  }

  PeerConnections connections() {
    return connections.get();
  }

  @Override
  public LogAppender newLogAppender(
      RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
    EntryAppender appender = new EntryAppender(division, leader, follower);
    appenders.removeIf(EntryAppender::isStopped);
    appenders.add(appender);
    return appender;
  }

  /**
   * Returns the running appenders, each of which sends entries to one follower. The list is empty
   * unless this member leads.
   */
  List<EntryAppender> appenders() {
    List<EntryAppender> running = new ArrayList<>(appenders);
    running.removeIf(EntryAppender::isStopped);
    return running;
  }

  /**
   * Tells all followers at once which entries are committed, instead of with the next heartbeat.
   */
  void sendCommitIndex() {
    appenders.forEach(EntryAppender::triggerHeartbeat);
  }
}
