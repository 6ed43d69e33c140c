package toystore.order.log.table;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.storage.Database;
import toystore.order.log.table.OrderRowChange.TermStarted;
import toystore.replica.LeadershipListener;

/**
 * Remembers in which term each Raft log entry was created, and which member was the leader in that
 * term. The store uses this to show an operator where an order came from. Only the newest {@link
 * OrderTables#MAX_TERMS} terms are kept.
 *
 * <p>Only the thread that applies the Raft log adds terms. Any thread may read terms or call {@link
 * #leaderChanged}.
 */
public final class LogTerms implements LeadershipListener {
  /**
   * The placeholder for the term of entries that this replica never applied, because it fetched
   * their orders from another replica instead.
   */
  static final long UNKNOWN = 0;

  private record KnownLeader(String name, long term) {}

  /** The terms by the index of their first entry. */
  private final ConcurrentSkipListMap<Long, TermStarted> byFirstIndex =
      new ConcurrentSkipListMap<>();

  private volatile @Nullable KnownLeader latestLeader;
  private volatile TermStarted newest = new TermStarted(-1, UNKNOWN, null);

  public LogTerms(Database database) {
    database.readForLog(OrderTables::terms).forEach(this::add);
  }

  private void add(TermStarted term) {
    byFirstIndex.put(term.firstIndex(), term);
    newest = term;
    if (byFirstIndex.size() > OrderTables.MAX_TERMS) {
      byFirstIndex.pollFirstEntry();
    }
  }

  /**
   * Notes the term of the next entry of the Raft log.
   *
   * @param changes receives a row to write if the entry begins a term, or if the leader of its term
   *     has only now become known
   */
  public void observe(LogPosition position, List<OrderRowChange> changes) {
    TermStarted last = newest;
    boolean sameTerm = last.term() == position.term();
    if (sameTerm && (last.leader() != null || leaderOf(last) == null)) {
      return;
    }
    TermStarted term = started(sameTerm ? last.firstIndex() : position.index(), position.term());
    add(term);
    changes.add(term);
  }

  private TermStarted started(long firstIndex, long term) {
    KnownLeader leader = latestLeader;
    return new TermStarted(
        firstIndex, term, leader != null && leader.term() == term ? leader.name() : null);
  }

  /**
   * Returns the rows to write when this replica jumps from one Raft log position to another by
   * fetching the state instead of applying the entries. If the two positions have different terms,
   * the skipped entries get the term {@link #UNKNOWN}, because further terms may have begun among
   * them.
   */
  public List<TermStarted> skipped(LogPosition from, LogPosition to) {
    return from.term() == to.term()
        ? List.of()
        : List.of(new TermStarted(from.index() + 1, UNKNOWN, null), started(to.index(), to.term()));
  }

  /**
   * Adds the rows that {@link #skipped} has returned to the terms in memory, after they have been
   * written to H2. {@code changes} may also contain row changes of other kinds, which are ignored.
   */
  public void install(List<OrderRowChange> changes) {
    for (OrderRowChange change : changes) {
      if (change instanceof TermStarted term) {
        add(term);
      }
    }
  }

  /**
   * Returns the term in which the entry with this index was created, with its leader if known.
   * Returns null if the term is unknown to this replica.
   */
  public @Nullable TermStarted of(long index) {
    Map.Entry<Long, TermStarted> entry = byFirstIndex.floorEntry(index);
    if (entry == null || entry.getValue().term() == UNKNOWN) {
      return null;
    }
    TermStarted term = entry.getValue();
    return new TermStarted(term.firstIndex(), term.term(), leaderOf(term));
  }

  private @Nullable String leaderOf(TermStarted term) {
    return term.leader() != null ? term.leader() : started(term.firstIndex(), term.term()).leader();
  }

  @Override
  public void leaderChanged(String leader, long term) {
    latestLeader = new KnownLeader(leader, term);
  }
}
