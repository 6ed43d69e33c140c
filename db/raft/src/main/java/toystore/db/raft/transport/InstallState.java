package toystore.db.raft.transport;

/**
 * A leader's notice that it has already deleted the log entries that a follower needs next. The
 * follower must fetch the data of the leader's state machine instead. This message takes the role
 * of Raft's InstallSnapshot, but carries no data itself.
 *
 * @param firstIndex index of the first entry in the leader's log
 */
public record InstallState(String leader, long term, long firstIndex) {}
