package toystore.db.raft;

import toystore.db.raft.RaceSearchTest.Search;
import toystore.tests.support.simulation.PlantedFault;

/** A wrong version of a production class, and the search that must find the mistake. */
enum PlantedRace {
  /** The applying thread does not look for new entries after it has released the lock. */
  NO_CHECK_AFTER_APPLYING(
      Search.APPLIER,
      "Applier",
      "retention.deleteIfDue(appliedIndex);",
      "retention.deleteIfDue(appliedIndex); return true;",
      "an actor still waits|has left out a committed entry"),

  /** A read does not notice that another thread has just applied its entry. */
  NO_CHECK_AFTER_ADDING_A_WAIT(
      Search.APPLIER, "Applier", "completeWaits();", "", "an actor still waits"),

  /** A thread does not notice that the applier was closed before the thread took the lock. */
  NO_CHECK_FOR_CLOSE(
      Search.APPLIER,
      "Applier",
      "if (closed) {\n          return true;",
      "{",
      "applied after the close"),

  /** A read waits for an entry that the closed applier never applies. The engine had this race. */
  CLOSE_LEAVES_READS_WAITING(
      Search.APPLIER, "Applier", "waits.failAfter(appliedIndex);", "", "an actor still waits"),

  /** A sending thread does not look for the entries that other threads have left to it. */
  NO_CHECK_AFTER_SENDING(
      Search.REPLICATION,
      "replication/ReplicationSender",
      "while (sendRequested.get() &&",
      "if (sendRequested.get() &&",
      "an actor still waits"),

  /** The replicator thread sleeps although another thread has left entries to it. */
  REPLICATOR_IGNORES_REQUEST(
      Search.REPLICATION,
      "replication/FollowerReplicator",
      "!sender.isSendRequested()",
      "true",
      "an actor still waits"),

  /** The replicator thread sleeps although its connection has ended. The engine had this race. */
  REPLICATOR_MISSES_END_OF_CONNECTION(
      Search.REPLICATION,
      "replication/FollowerReplicator",
      " && isInUse(connection)",
      "",
      "an actor still waits"),

  /** The leader appends a command without the lock of the member. */
  PROPOSAL_WITHOUT_LOCK(
      Search.RAFT_NODE,
      "MemberState",
      "return isUsable() ? leader.propose(command) : null;",
      "lock.unlock(); try { return leader.propose(command); } finally { lock.lock(); }",
      "has failed|cannot|an actor still waits"),

  /** The leader applies no entry whose own sync ends after the responses of the followers. */
  NO_APPLY_AFTER_SYNC(
      Search.RAFT_NODE,
      "CommandSubmitter",
      "applier.applyCommitted();",
      "",
      "an actor still waits"),

  /** A leader that steps down or is closed forgets the submissions that are in progress. */
  STEP_DOWN_FORGETS_SUBMISSIONS(
      Search.RAFT_NODE, "LeaderState", "pending.failAll(notifier);", "", "an actor still waits");

  final Search search;

  /** A regular expression for the finding. */
  final String finding;

  @SuppressWarnings("ImmutableEnumChecker") // A PlantedFault is immutable.
  final PlantedFault fault;

  PlantedRace(Search search, String className, String right, String wrong, String finding) {
    this.search = search;
    this.finding = finding;
    this.fault = PlantedFault.in("db/raft/" + className + ".java", right, wrong);
  }
}
