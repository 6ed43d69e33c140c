package toystore.db.ratis;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.jspecify.annotations.Nullable;
import toystore.tls.ProcessCertificate;

/** The gRPC transport of Ratis, corrected by {@link EntryAppender} and {@link EntryReceiver}. */
final class RatisTransport extends GrpcFactory {
  private final Set<EntryAppender> appenders = ConcurrentHashMap.newKeySet();

  private RatisTransport(Parameters parameters) {
    super(parameters);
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
  static Parameters parameters(@Nullable ProcessCertificate certificate) {
    Parameters parameters = new Parameters();
    if (certificate != null) {
      GrpcConfigKeys.TLS.setConf(
          parameters,
          new GrpcTlsConfig(
              certificate.keyManager(), certificate.trustManager(certificate::hasSameRole), true));
    }
    return parameters;
  }

  @Override
  public GrpcServices newRaftServerRpc(RaftServer server) {
    return super.newRaftServerRpc(EntryReceiver.inFrontOf(server));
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
   * Tells all followers at once which entries are committed, instead of with the next heartbeat.
   */
  void sendCommitIndex() {
    appenders.forEach(EntryAppender::triggerHeartbeat);
  }
}
