package toystore.db.ratis;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.exceptions.RaftException;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;
import toystore.db.log.GroupMembership;
import toystore.db.log.LogSettings;
import toystore.db.log.Member;
import toystore.db.log.ReplicatedLog;

/**
 * Adds a member to the group or removes one, while this member leads. Ratis lets a new member catch
 * up first, and then changes the members by joint consensus (Raft §6). It refuses a change while
 * another one is in progress.
 */
final class RatisMembership implements GroupMembership {
  private static final Duration RETRY_PAUSE = Duration.ofMillis(50);

  private final ReplicatedLog log;
  private final RaftServer.Division division;
  private final String self;
  private final long aliveMs;
  private final ClientId client = ClientId.randomId();

  RatisMembership(ReplicatedLog log, RaftServer.Division division, LogSettings settings) {
    this.log = log;
    this.division = division;
    this.self = division.getId().toString();
    this.aliveMs = settings.electionTimeoutMin().toMillis();
  }

  static RaftPeer peer(Member member) {
    String host = member.host().contains(":") ? "[" + member.host() + "]" : member.host();
    return RaftPeer.newBuilder()
        .setId(member.name())
        .setAddress(host + ":" + member.port())
        .setPriority(member.id())
        .build();
  }

  private List<RaftPeer> peers() {
    return List.copyOf(division.getRaftConf().getCurrentPeers());
  }

  @Override
  public List<String> names() {
    return names(peers());
  }

  private static List<String> names(List<RaftPeer> peers) {
    return peers.stream().map(peer -> peer.getId().toString()).sorted().toList();
  }

  @Override
  public void addMember(Member added, Duration timeout) throws IOException {
    change(
        timeout,
        (present, committed, deadline) -> {
          if (names(present).contains(added.name())) {
            return present;
          }
          // Update the address in the connections. They may still have another address for this
          // name, from a former member or from an earlier attempt to add this member.
          RatisTransport.of(division).connections().moveTo(peer(added));
          return Stream.concat(present.stream(), Stream.of(peer(added))).toList();
        });
  }

  @Override
  public void removeMember(String name, Duration timeout) throws IOException {
    change(
        timeout,
        (present, committed, deadline) -> {
          GroupMembership.requireRemovable(name, self, names(present));
          List<RaftPeer> others =
              present.stream().filter(peer -> !peer.getId().toString().equals(name)).toList();
          while (2 * (1 + countUpToDate(names(others), committed)) <= others.size()) {
            if (System.nanoTime() - deadline > 0) {
              throw new IOException(
                  name
                      + " was not removed: no majority of the other members responds and has all entries");
            }
            Thread.sleep(RETRY_PAUSE);
          }
          return others;
        });
  }

  /** Returns how many of the named followers respond and have the entry at this index. */
  private long countUpToDate(List<String> names, long index) {
    Map<String, FollowerStatus> followers = FollowerStatus.of(division.getInfo());
    return names.stream()
        .map(followers::get)
        .filter(f -> f != null && f.matchIndex() >= index && f.silentMs() <= aliveMs)
        .count();
  }

  /** Computes the members after a change. */
  private interface Change {
    List<RaftPeer> apply(List<RaftPeer> present, long committed, long deadline)
        throws IOException, InterruptedException;
  }

  /**
   * Carries out a membership change, and retries until the timeout if Ratis refuses it. Ratis
   * refuses, for example, while a member is changing its priority, because that is a configuration
   * change too.
   */
  private void change(Duration timeout, Change change) throws IOException {
    long deadline = System.nanoTime() + timeout.toNanos();
    try {
      while (true) {
        if (!log.leads()) {
          throw new IOException(self + " does not lead");
        }
        try {
          attempt(change, deadline);
          return;
        } catch (ExecutionException | TimeoutException | RaftException e) {
          if (System.nanoTime() - deadline >= 0) {
            throw new IOException(
                "the change of the members may or may not be committed: a new member has not caught"
                    + " up in time, or too few members respond",
                e);
          }
          Thread.sleep(RETRY_PAUSE);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while the members change", e);
    }
  }

  private void attempt(Change change, long deadline)
      throws IOException, InterruptedException, ExecutionException, TimeoutException {
    // Commit a no-op entry first, to confirm that this member still leads and that its list of
    // members is current. Ratis does not always check this: if the requested list equals this
    // member's own list, which may be outdated, Ratis reports success without asking any other
    // member.
    long committed = log.commitNoOp().get(deadline - System.nanoTime(), NANOSECONDS).index();
    List<RaftPeer> present = peers();
    SetConfigurationRequest request =
        new SetConfigurationRequest(
            client,
            division.getId(),
            division.getMemberId().getGroupId(),
            CallId.getAndIncrement(),
            LeaderCalls.compareAndSet(present, change.apply(present, committed, deadline)));
    RaftClientReply reply =
        division
            .getRaftServer()
            .setConfigurationAsync(request)
            .get(deadline - System.nanoTime(), NANOSECONDS);
    if (!reply.isSuccess()) {
      throw new ExecutionException(reply.getException());
    }
  }
}
