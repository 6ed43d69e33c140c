package toystore.replica;

import java.nio.file.Path;
import toystore.db.log.CheckedLogFiles;
import toystore.db.log.LogGroup;

/**
 * Decides from the condition of a member's files whether the member may start, and which files must
 * be rebuilt first. This class neither reads nor changes files. {@code ReplicaStartupTest} has a
 * table of all cases.
 *
 * <p>A member must not take part in its group if it may have forgotten a vote, or entries that it
 * acknowledged. The H2 file of a member can be rebuilt from the member's own Raft log if that log
 * begins at entry 0. If the log begins later, the H2 file can be rebuilt only by fetching the
 * <i>state</i> of another member, that is, the rows which result from the entries that the other
 * member has applied.
 *
 * <p>Any other member can provide its state, as long as that state leaves no gap before the first
 * entry of this member's log. A state contains only committed entries, so it never conflicts with
 * the committed entries of the log (State Machine Safety, Raft §5.4.3). If the fetched state goes
 * beyond the end of the log, the member discards the log and begins an empty log after that state.
 * This loses nothing. Each discarded entry is either contained in the state, or can never be
 * committed, because a different entry was committed at its index.
 *
 * <p>If only old entries of a log are damaged, the log is treated as if it began after them.
 */
final class StartPolicy {

  private final String node;
  private final boolean onlyMember;
  private final Path raft;
  private final Path data;

  /**
   * Creates the start policy of one member.
   *
   * @param raft the directory of the member's Raft log
   * @param data the path of the member's H2 file
   */
  StartPolicy(LogGroup group, Path raft, Path data) {
    this.node = group.self().name();
    this.onlyMember = group.hasOneMember();
    this.raft = raft;
    this.data = data;
  }

  /**
   * Decides the next step of a start.
   *
   * @param wasMember whether the {@link MembershipMarker} existed before this start, which means
   *     that the node may have voted
   */
  StartDecision decide(CheckedLogFiles log, DataFileState dataState, boolean wasMember) {
    return switch (log) {
      case CheckedLogFiles.Absent _ -> decideWithoutLog(dataState, wasMember);
      case CheckedLogFiles.Damaged damaged ->
          mayHaveForgotten("its Raft log is damaged", damaged.reason());
      case CheckedLogFiles.Intact intact -> decideWithLog(intact, dataState);
    };
  }

  private StartDecision decideWithoutLog(DataFileState dataState, boolean wasMember) {
    if (!(dataState instanceof DataFileState.Absent)) {
      return mayHaveForgotten("its Raft log is gone", data + " exists, but " + raft + " does not");
    }
    return wasMember
        ? mayHaveForgotten(
            "its files are gone", "this node has been a member, but " + raft + " does not exist")
        : new StartDecision.CreateMember();
  }

  private StartDecision decideWithLog(CheckedLogFiles.Intact log, DataFileState dataState) {
    boolean dataLost =
        dataState instanceof DataFileState.Absent || dataState instanceof DataFileState.Damaged;
    // A term above 0 shows that the member has taken part in its group. If its H2 file is lost and
    // its Raft log is empty, no file shows which entries it had. Refuse such a start before the H2
    // file is created or replaced. Otherwise the refused start would leave an empty H2 file, which
    // the next start would accept.
    if (dataLost && log.isEmpty() && log.currentTerm() > 0) {
      return mayHaveForgotten(
          "its data are gone and its log holds no entry", "no file shows which entries it had");
    }
    return switch (dataState) {
      case DataFileState.Absent _ ->
          hasSource(log) ? new StartDecision.OpenData() : noSource(log, data + " is gone");
      case DataFileState.Unopened _ -> new StartDecision.OpenData();
      case DataFileState.Damaged damaged ->
          hasSource(log)
              ? new StartDecision.ReplaceData(damaged.reason())
              : noSource(log, damaged.reason());
      case DataFileState.Open open -> decideWithData(log, open);
    };
  }

  private StartDecision decideWithData(CheckedLogFiles.Intact log, DataFileState.Open open) {
    long applied = open.applied().index();
    if (applied < log.firstIndex() - 1) {
      return hasSource(log)
          ? new StartDecision.FetchMissing(log.firstIndex() - 1)
          : noSource(log, "its data end at entry " + applied);
    }
    // If the H2 file is ahead of the Raft log, the log has lost entries, unless the H2 file got
    // those changes from another member. The other members could not distinguish such a log from a
    // log that is merely behind, so this member must not start.
    if (applied > Math.max(log.lastIndex(), open.installed().index())) {
      return mayHaveForgotten(
          "its Raft log has lost its last entries",
          "the log ends at entry " + log.lastIndex() + ", the data end at entry " + applied);
    }
    return new StartDecision.StartMember();
  }

  /**
   * Decides whether the only member of a group may start with its remaining files, although it may
   * have lost its last entries.
   *
   * @param log the intact entries that were salvaged from the Raft log, possibly none
   */
  StartDecision decideWithRemains(CheckedLogFiles.Intact log, DataFileState dataState) {
    if (dataState instanceof DataFileState.Open open && open.applied().index() >= 0) {
      return open.applied().index() >= log.firstIndex() - 1
          ? new StartDecision.StartMember()
          : notHealed(log, "its data end at entry " + open.applied().index());
    }
    return log.firstIndex() == 0
        ? new StartDecision.StartMember()
        : notHealed(
            log,
            dataState instanceof DataFileState.Damaged damaged
                ? damaged.reason()
                : data + " is gone or empty");
  }

  private StartDecision.Refuse notHealed(CheckedLogFiles.Intact log, String why) {
    return new StartDecision.Refuse(
        node
            + " cannot be healed: "
            + why
            + ", and its log "
            + (log.isEmpty() ? "contains no entry" : "begins at entry " + log.firstIndex()));
  }

  /** Whether a lost H2 file can be rebuilt from this log or from another member. */
  private boolean hasSource(CheckedLogFiles.Intact log) {
    return log.firstIndex() <= 0 || !onlyMember;
  }

  private StartDecision.Refuse noSource(CheckedLogFiles.Intact log, String why) {
    return new StartDecision.Refuse(
        node
            + " cannot be rebuilt: "
            + why
            + ". This node is the only member of its group, and its log begins at entry "
            + log.firstIndex());
  }

  private StartDecision.Refuse mayHaveForgotten(String what, String why) {

    return new StartDecision.Refuse(
        node
            + " must not take part in its group: "
            + what
            + " ("
            + why
            + "). This node may have forgotten a vote, or entries that it acknowledged"
            + (onlyMember
                ? ". This node is the only member of its group, so no other member has its data"
                : ""));
  }
}
