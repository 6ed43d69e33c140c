package toystore.db.raft;

import toystore.tests.support.simulation.PlantedFault;

/**
 * A fault that this engine had once, or that other implementations of Raft had. {@link
 * MendedFaultsTest} plants it again: it replaces a line of the sources.
 */
enum MendedFault {
  APPENDS_OF_EARLIER_TERMS(
      "db/raft/core/Raft.java",
      "if (senderTerm < term || role == Role.LEADER) {",
      "if (role == Role.LEADER) {",
      "core.RaftDecisionTest"),
  VOTE_AFTER_A_HIGHER_TERM_IS_NOT_STORED(
      "db/raft/core/Raft.java",
      "persistTermAndVote(request.term(), granted ? request.candidate() : null);",
      "term = request.term(); votedFor = granted ? request.candidate() : null;",
      "core.RaftTest"),
  INSTALLED_STATE_KEEPS_A_LOG_OF_ANOTHER_TERM(
      "db/raft/core/Raft.java",
      "position.index() > log.lastIndex() || log.termAt(position.index()) != position.term()",
      "position.index() > log.lastIndex()",
      "core.RaftTest"),
  COMMITS_OF_EARLIER_TERMS_BY_COUNT(
      "db/raft/core/Raft.java",
      "if (majority > commitIndex && log.termAt(majority) == term) {",
      "if (majority > commitIndex) {",
      "core.RaftTest"),
  SYNC_REPORTS_MORE_THAN_IT_SYNCED(
      "db/raft/log/RaftLog.java",
      "lastSegment().append(entries, syncedIndex);",
      "lastSegment().append(entries, syncedIndex); syncedIndex = entries.getLast().index();",
      "log.RaftLogTest"),
  VOTE_COUNTS_BEFORE_IT_IS_DURABLE(
      "db/log/files/DurableFiles.java",
      "sync(Objects.requireNonNull(to.toAbsolutePath().getParent()), disk);",
      "",
      "recovery.PowerLossTest"),
  UNSYNCED_ENTRIES_ARE_TRUSTED_AFTER_A_CRASH(
      "db/raft/log/Segment.java",
      "return copy(name, SegmentReader.readAfterCrash(name));",
      "SegmentReader.readAfterCrash(name); return read(name);",
      "recovery.PowerLossTest"),
  OTHER_MEMBERS_IN_THE_SETTINGS(
      "db/raft/recovery/RaftDirectoryReader.java",
      "requireSameMembers(recorded, MemberHistory.of(members).latest(), directory);",
      "",
      "ChangedSettingsTest"),
  TWO_CHANGES_OF_THE_MEMBERS_AT_ONCE(
      "db/raft/core/MemberChanges.java",
      "if (membership.current().position().index() > raft.commitIndex()) {",
      "if (false) {",
      "core.MembershipTest"),
  INCOMPLETE_CHECKSUM_IS_ACCEPTED(
      "db/raft/log/RecordExtent.java",
      "checksum(bytes) == bytes.getInt(checksumStart())",
      "checksum(bytes) >>> 16 == bytes.getInt(checksumStart()) >>> 16",
      "log.SegmentRecoveryTest"),
  INTERRUPTED_WRITE_COUNTS_AS_DAMAGE(
      "db/raft/log/TornTail.java",
      "return !synced && isInterruptedWrite();",
      "return false;",
      "recovery.PowerLossTest"),
  DAMAGE_COUNTS_AS_INTERRUPTED_WRITE(
      "db/raft/log/TornTail.java",
      "return !synced && isInterruptedWrite();",
      "return isInterruptedWrite();",
      "log.SegmentRecoveryTest"),
  ABSURD_TERM_IS_ADOPTED(
      "db/raft/core/TermLimit.java",
      "return other >= 0 && other - own <= MAX_TERM_STEP;",
      "return true;",
      "core.RaftTest"),
  UNKNOWN_SENDER_IS_ACCEPTED(
      "db/raft/core/Raft.java",
      "if (membership.other(sender) == null || !TermLimit",
      "if (!TermLimit",
      "core.RaftTest"),
  ABSURD_RESPONSE_OF_A_FOLLOWER(
      "db/raft/core/Raft.java",
      "if (response.success() && response.matchIndex() > log.lastIndex()) {",
      "if (false) {",
      "core.RaftTest"),
  WATCH_TAKES_THE_LOCK_OF_THE_HUNG_WRITE(
      "db/raft/MemberState.java",
      "if (!lock.tryLock(time.toNanos(), TimeUnit.NANOSECONDS)) {",
      "lock.lock(); if (false) {",
      "HungDiskDetectorTest"),
  WATCH_TAKES_THE_LOCK_OF_THE_HUNG_SYNC(
      "db/raft/log/RaftLog.java",
      "if (!syncLock.tryLock(time.toNanos(), TimeUnit.NANOSECONDS)) {",
      "syncLock.lock(); if (false) {",
      "log.RaftLogTest"),
  LEADER_THAT_CANNOT_SERVE_KEEPS_LEADERSHIP(
      "db/raft/core/ServingAbility.java",
      "return declines || (last != null && !last.able()",
      "return declines || (false && last != null && !last.able()",
      "core.ServingAbilityTest"),
  LEADER_WAKES_ITS_ELECTION_TIMER(
      "db/raft/core/Raft.java",
      "electionDeadline = now + NEVER;",
      "",
      "simulation.SteadyLeaderTest"),
  UNLIMITED_CONNECTIONS_WITHOUT_GREETING(
      "db/raft/transport/RaftServer.java",
      "if (withoutGreeting.size() > MAX_WITHOUT_GREETING) {",
      "if (false) {",
      "transport.RefusedConnectionsTest"),
  FULL_SEGMENTS_ARE_NEVER_READ_AGAIN(
      "db/raft/log/RaftLog.java",
      "segment.verify();",
      "if (false) segment.verify();",
      "log.RaftLogTest"),
  INTERRUPT_CLOSES_THE_LOG(
      "db/log/files/UninterruptibleFile.java",
      "int end = bytes.limit();",
      "int end = bytes.limit(); if (Thread.currentThread().isInterrupted()) channel.close();",
      "log.RaftLogTest"),
  LIST_OF_A_REPLACED_LOG_COUNTS(
      "db/raft/core/MemberHistory.java",
      "!later.stream().allMatch(",
      "!later.stream().limit(1).allMatch(",
      "core.MemberHistoryTest"),
  SETTINGS_REPLACE_A_LOST_LIST(
      "db/raft/recovery/RaftDirectoryReader.java",
      "if (!membersFile.exists() && group.changed()) {",
      "if (false) {",
      "recovery.RaftDirectoryTest"),
  ACKNOWLEDGEMENTS_OF_AN_EARLIER_TERM_COUNT(
      "db/raft/core/Raft.java",
      "followers.reset(membership, now);",
      "followers.membersChanged(membership, now);",
      "core.RaftDecisionTest"),
  LEARNER_OUTLIVES_THE_LEADERSHIP(
      "db/raft/core/Raft.java", "membership.learner(null);", "", "core.RaftDecisionTest");

  @SuppressWarnings("ImmutableEnumChecker") // A PlantedFault is immutable.
  final PlantedFault change;

  /** The test that must fail, without the beginning of its package. */
  final String test;

  MendedFault(String file, String right, String wrong, String test) {
    this.change = PlantedFault.in(file, right, wrong);
    this.test = test;
  }
}
