package toystore.db.log;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The status of one member of a replicated log, from that member's own point of view.
 *
 * @param leads whether this member is the leader and is ready for commands
 * @param leader the name of the leader, or null if the leader is unknown to this member
 * @param term the current term of this member
 * @param commitIndex the index of the last entry that this member knows to be committed
 * @param appliedIndex the index of the last entry that this member has applied
 * @param lag maps the names of other members to the number of committed entries that their logs
 *     lack. The map omits a member until that member has confirmed an entry to this leader, because
 *     its position is unknown until then. Empty if this member is not the leader
 */
public record LogStatus(
    boolean leads,
    @Nullable String leader,
    long term,
    long commitIndex,
    long appliedIndex,
    Map<String, Long> lag) {}
