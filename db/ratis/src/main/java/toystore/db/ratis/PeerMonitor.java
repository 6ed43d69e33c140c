package toystore.db.ratis;

import java.util.HashMap;
import java.util.Map;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogGroup;
import toystore.db.log.Member;

/**
 * Keeps the connections to the other members usable. Only {@link RatisMonitor}'s thread calls it.
 */
final class PeerMonitor {
  private final LogGroup settings;
  private final PeerConnections toLeader;

  /** The last address of each member in the log. */
  private final Map<RaftPeerId, String> logged = new HashMap<>();

  private @Nullable RaftPeerId lastLeader;

  PeerMonitor(LogGroup settings, PeerConnections toLeader) {
    this.settings = settings;
    this.toLeader = toLeader;
  }

  void check(RaftServer.Division division) {
    PeerConnections connections = RatisTransport.of(division).connections();
    Map<String, FollowerStatus> followers = FollowerStatus.of(division.getInfo());
    RaftConfiguration members = division.getRaftConf();
    for (RaftPeer peer : members.getCurrentPeers()) {
      if (members.getLogEntryIndex() >= 0 && hasMoved(peer)) {
        connections.moveTo(peer);
        toLeader.moveTo(peer);
      }
      if (followers.isEmpty() && !peer.getId().equals(division.getId())) {
        connections.keepAlive(peer.getId(), 0);
      }
    }
    followers.forEach((name, f) -> connections.keepAlive(RaftPeerId.valueOf(name), f.silentMs()));

    RaftPeerId leader = division.getInfo().getLeaderId();
    if (lastLeader != null && !lastLeader.equals(leader)) {
      // A barrier that waits for a silent former leader then tries again.
      toLeader.reconnect(lastLeader);
    }
    lastLeader = leader;
  }

  /**
   * An address in the settings holds until the log changes it, because a stopped store may have
   * moved to other addresses than those in its log.
   */
  private boolean hasMoved(RaftPeer peer) {
    String before = logged.put(peer.getId(), peer.getAddress());
    return before == null
        ? Member.named(peer.getId().toString(), settings.members()) == null
        : !before.equals(peer.getAddress());
  }
}
