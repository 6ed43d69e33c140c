package toystore.db.raft.core;

import org.jspecify.annotations.Nullable;

/**
 * The term and the vote, which a member must keep on disk across restarts (Raft, figure 2).
 *
 * @param term the latest term that the member has seen
 * @param votedFor the candidate for which the member has voted in that term, or null
 */
public record PersistentState(long term, @Nullable String votedFor) {
  public static final PersistentState INITIAL = new PersistentState(0, null);
}
