package toystore.replica;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogGroup;
import toystore.db.log.LogSettings;
import toystore.db.log.Member;
import toystore.db.log.patience.Patience;
import toystore.db.log.tls.ProcessCertificate;
import toystore.db.storage.Database;
import toystore.db.storage.WriteBehind;
import toystore.runtime.cluster.MemberGroup;
import toystore.settings.RaftSettings;
import toystore.settings.StorageSettings;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;

/**
 * The group to which a node belongs and the settings of the node's Raft log, both derived from the
 * settings of the store. The id of the group here is only a default. The real id is stored with the
 * node's files ({@link MemberStorage#group}).
 */
record ReplicaGroup(LogGroup log, LogSettings settings) {
  /**
   * Derives the group from the settings.
   *
   * @param changed whether {@code toyctl member} has changed the members of the group
   */
  static ReplicaGroup of(
      StoreConfig config,
      Topology.Node self,
      boolean changed,
      @Nullable ProcessCertificate certificate) {
    List<Member> members =
        config.nodes(self.role()).stream().map(node -> member(config, node)).toList();
    return new ReplicaGroup(
        new LogGroup(
            MemberGroup.derivedId(config, self.role()), member(config, self), members, changed),
        settings(config.raft(), self, members, certificate));
  }

  /**
   * Returns a group whose only member is {@code self}. The group is marked as changed, so an engine
   * accepts a Raft log that lists other members.
   */
  static LogGroup alone(UUID id, Member self) {
    return new LogGroup(id, self, List.of(self), true);
  }

  static Member member(StoreConfig config, Topology.Node node) {
    return new Member(node.name(), node.id(), node.host(), config.raftPort(node));
  }

  /**
   * Derives the settings of a node's Raft log. If all members start together, the member with the
   * highest id should win the first election. Every other member therefore waits longer before its
   * first election: one {@code firstElectionStep} more for each member with a higher id.
   */
  private static LogSettings settings(
      RaftSettings raft,
      Topology.Node self,
      List<Member> members,
      @Nullable ProcessCertificate certificate) {
    long higher = members.stream().filter(m -> m.id() > self.id()).count();
    Duration first =
        higher == 0
            ? Duration.ofMillis(50)
            : raft.electionTimeoutMin().plus(raft.firstElectionStep().multipliedBy(higher));
    return new LogSettings(
        raft.electionTimeoutMin(),
        raft.electionTimeoutMax(),
        first,
        raft.caughtUpFor(),
        raft.stepDownAfter(),
        raft.segmentBytes(),
        raft.snapshotEntries(),
        raft.preserveEntries(),
        raft.maxLogBytes(),
        certificate,
        Patience.ofThisMachine());
  }

  static WriteBehind.FlushPolicy flushPolicy(StorageSettings storage) {
    return new WriteBehind.FlushPolicy(
        storage.flushInterval(), storage.flushRows(), storage.maxPendingRows());
  }

  static Database.Sizes sizes(StorageSettings storage) {
    return new Database.Sizes(storage.cacheKb(), storage.readConnections());
  }
}
