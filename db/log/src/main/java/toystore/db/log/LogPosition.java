package toystore.db.log;

/** The position of one entry in a Raft log: the term and the index of the entry (Raft §5.3). */
public record LogPosition(long term, long index) implements Comparable<LogPosition> {
  /** The position before the first entry of a log. */
  public static final LogPosition NONE = new LogPosition(0, -1);

  @Override
  public int compareTo(LogPosition other) {
    return term == other.term ? Long.compare(index, other.index) : Long.compare(term, other.term);
  }

  @Override
  public String toString() {
    return "(term " + term + ", index " + index + ")";
  }
}
