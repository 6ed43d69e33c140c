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
 * The gRPC transport of Ratis, corrected by {@link EntryAppender}, {@link EntryReceiver}, {@link
 * VoteRequests} and {@link PeerConnections}.
 *
 * <p>Handling entries and replies on the threads that receive them gains only 3 %, and a lock of
 * Ratis could then stop the threads that all connections share.
 */
final class RatisTransport extends GrpcFactory {
  private static final String SETTINGS = LogSettings.class.getName();
  private static final String LISTENER = LogListener.class.getName();

  private final Set<EntryAppender> appenders = ConcurrentHashMap.newKeySet();

  private final VoteRequests votes = new VoteRequests();

  private final Patience patience;
  private final MessageGaps gaps;
  private final LogListener listener;

  /** Null until Ratis has created its server. */
  private volatile @Nullable GrpcServicesImpl services;

  /** Created at the first use, because the server has no id yet when it creates its transport. */
  private final Supplier<PeerConnections> connections =
      MemoizedSupplier.valueOf(() -> PeerConnections.of(services(), patience()));

  private RatisTransport(Parameters parameters) {
    super(parameters);
    LogSettings settings = parameters.getNonNull(SETTINGS, LogSettings.class);
    this.listener = parameters.getNonNull(LISTENER, LogListener.class);
    this.patience = settings.patience();
    this.gaps = new MessageGaps(patience, settings.electionTimeoutMin());
  }

  /** Ratis creates an instance of this class, whose name is in the properties. */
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
   * Parameters that encrypt all connections if this member has a certificate. Only members of the
   * same group may then connect. Ratis checks that the certificate of another member is valid for
   * its host.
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
              // The default is a native library, which needs libgcc_s and must be executable in
              // /tmp.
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
            // A leader also tells a member to shut down that it is about to add.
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

  /** Wants to know of each message between a leader and a follower. */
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

  /** The appenders of this member, which has none unless it leads. */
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
