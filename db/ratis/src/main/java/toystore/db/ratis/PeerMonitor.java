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

  /** The address that the Raft log gave for each member at the last check. */
  private final Map<RaftPeerId, String> loggedAddresses = new HashMap<>();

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
      // Fail the requests that are still pending at the former leader, which may never answer. A
      // linearizable read that waits for one of these requests then retries with the new leader.
      toLeader.reconnect(lastLeader);
    }
    lastLeader = leader;
  }

  /**
   * Returns whether the connections to a member must switch to the address that the Raft log gives
   * for it. That is the case if the address in the log has changed since the last check, or if a
   * member appears that is not in the settings.
   *
   * <p>Until the log changes an address, the address in the settings takes precedence. The store
   * may have been moved to other addresses while it was stopped, so the addresses in its log may be
   * outdated.
   */
  private boolean hasMoved(RaftPeer peer) {
    String before = loggedAddresses.put(peer.getId(), peer.getAddress());
    return before == null
        ? Member.named(peer.getId().toString(), settings.members()) == null
        : !before.equals(peer.getAddress());
  }
}
