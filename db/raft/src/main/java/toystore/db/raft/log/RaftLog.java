package toystore.db.raft.log;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.log.LogRetention;
import toystore.db.log.LogStorageException;
import toystore.db.raft.core.EntryLog;
import toystore.db.raft.core.LogEntry;
import toystore.db.raft.core.MemberHistory;

/**
 * The Raft log of one member on disk, stored in a sequence of {@link Segment} files. The newest
 * entries are also cached in memory.
 *
 * <p>The caller must ensure that only one thread at a time reads or changes the log. Any thread may
 * call {@link #sync} and {@link #syncedIndex}.
 */
public final class RaftLog implements EntryLog, Closeable {
  private static final System.Logger LOG = System.getLogger(RaftLog.class.getName());

  private final Path directory;
  private final int segmentBytes;
  private final MembersFile membersFile;

  /** The member lists in the {@link MembersFile}, or null if the directory has no such file. */
  private @Nullable MemberHistory members;

  /**
   * The segments, oldest first. Only one thread at a time changes this list, but threads that sync
   * the log read it concurrently.
   */
  private final List<Segment> segments = new CopyOnWriteArrayList<>();

  private final RecentEntries recent = new RecentEntries();

  /** Held while a file is synced, and while files are created, finished or truncated. */
  private final ReentrantLock syncLock = new ReentrantLock();

  private volatile long lastIndex;
  private volatile long syncedIndex;

  /**
   * Index up to which {@link #verifyNextSegment} has verified the log in its current pass over the
   * segments.
   */
  private long verifiedIndex = -1;

  private volatile boolean closed;
  private volatile boolean broken;
  private volatile LongConsumer syncTimes = nanos -> {};

  private RaftLog(Path directory, int segmentBytes) {
    this.directory = directory;
    this.segmentBytes = segmentBytes;
    this.membersFile = new MembersFile(directory);
  }

  /**
   * Opens the log in this directory.
   *
   * <p>If the log ends before the position {@code state}, or contains an entry of another term at
   * this index, the state machine's data came from another member. This method then empties the
   * log, and the log continues with the entry after {@code state}.
   *
   * @param segments the verified segments of the log in order, possibly none; their content is
   *     durable
   * @param state position of the last entry that the state machine contains; this entry is
   *     committed
   */
  public static RaftLog open(
      Path directory, int segmentBytes, List<Segment> segments, LogPosition state)
      throws IOException {
    RaftLog log = new RaftLog(directory, segmentBytes);
    Files.deleteIfExists(directory.resolve(Segment.TEMPORARY_NAME));
    log.segments.addAll(segments);
    if (log.membersFile.exists()) {
      log.members = log.membersFile.read();
    }
    if (log.segments.isEmpty()) {
      log.forgetMembers(state);
      log.segments.add(Segment.create(directory, state));
    }
    log.lastSegmentChanged();
    log.syncedIndex = log.lastIndex;
    boolean agrees =
        state.index() < log.base().index()
            || (state.index() <= log.lastIndex && log.termAt(state.index()) == state.term());
    if (!agrees) {
      LOG.log(
          Level.WARNING,
          "the log ends at {0} and does not contain the position {1} of the state;"
              + " the log is emptied and now begins after this position",
          log.lastPosition(),
          state);
      log.reset(state);
    } else if (!log.lastSegment().isOpen()) {
      log.continueAfterClose();
    }
    return log;
  }

  private void continueAfterClose() throws IOException {
    if (lastSegment().size() < segmentBytes) {
      lastSegment().reopen();
    } else {
      segments.add(Segment.create(directory, lastPosition()));
    }
  }

  private Segment lastSegment() {
    return segments.getLast();
  }

  private void lastSegmentChanged() {
    lastIndex = lastSegment().lastIndex();
    recent.clear(lastIndex + 1);
  }

  @Override
  public @Nullable MemberHistory recordedMembers() {
    return members;
  }

  @Override
  public void recordMembers(MemberHistory changed) {
    requireUsable();
    try {
      membersFile.write(changed);
    } catch (IOException e) {
      throw broken(e);
    }
    members = changed;
  }

  /**
   * Records that the member list at this position is unknown. The log is about to skip all entries
   * up to this position, and these entries may have changed the members of the group.
   */
  private void forgetMembers(LogPosition base) {
    MemberHistory known = members;
    if (known != null && base.index() >= 0) {
      recordMembers(known.withUnknownAt(base));
    }
  }

  @Override
  public LogPosition base() {
    return segments.getFirst().base();
  }

  @Override
  public long lastIndex() {
    return lastIndex;
  }

  @Override
  public long termAt(long index) {
    return segment(index).termAt(index);
  }

  private Segment segment(long index) {
    for (int i = segments.size() - 1; i >= 0; i--) {
      Segment segment = segments.get(i);
      if (index > segment.base().index() || i == 0) {
        if (index < segment.base().index() || index > segment.lastIndex()) {
          throw new IllegalArgumentException("the log does not hold entry " + index);
        }
        return segment;
      }
    }
    throw new IllegalStateException("a log without a segment");
  }

  /**
   * Returns entries from this index on. The result may end before the last entry of the log, for
   * example at the end of a segment.
   *
   * @param maxBytes maximum size of all returned entries; the first entry may be larger
   */
  public List<LogEntry> entries(long firstIndex, int maxBytes) {
    if (firstIndex >= recent.firstIndex()) {
      return recent.range(firstIndex, lastIndex, maxBytes);
    }
    // Refuse to read after close(), because reading would open the segment file again.
    requireUsable();
    try {
      return segment(firstIndex).entries(firstIndex, maxBytes);
    } catch (IOException e) {
      throw new UncheckedIOException("the Raft log cannot be read", e);
    }
  }

  /** The size of an entry in the log, in bytes, including a sync mark that directly follows it. */
  public int entryBytes(long index) {
    return segment(index).entryBytes(index);
  }

  @Override
  public void append(List<LogEntry> entries) {
    requireUsable();
    try {
      if (lastSegment().size() >= segmentBytes) {
        startNewSegment();
      }
      lastSegment().append(entries, syncedIndex);
    } catch (IOException e) {
      throw broken(e);
    }
    entries.forEach(recent::add);
    lastIndex = lastSegment().lastIndex();
  }

  private UncheckedIOException broken(IOException e) {
    broken = true;
    return new UncheckedIOException("the Raft log cannot be written", e);
  }

  /**
   * Throws an exception if the log is closed, or if a write or a sync has failed. After such a
   * failure, the content of the disk is unknown. The kernel reports the error only once: a later
   * sync succeeds, but does not write the bytes that the failed sync could not write.
   */
  private void requireUsable() {
    if (broken || closed) {
      throw new UncheckedIOException(
          new IOException(closed ? "the Raft log is closed" : "the Raft log is broken"));
    }
  }

  private void startNewSegment() throws IOException {
    syncLock.lock();
    try {
      Segment full = lastSegment();
      full.finish();
      segments.add(Segment.create(directory, new LogPosition(full.termAt(lastIndex), lastIndex)));
      syncedIndex = lastIndex;
    } finally {
      syncLock.unlock();
    }
  }

  /**
   * Ensures that all entries that were appended before this call are durable. One sync of the file
   * serves all threads that called this method before the sync started (group commit).
   *
   * @return index up to which entries are durable
   * @throws UncheckedIOException if the sync fails; this member must then acknowledge nothing more
   */
  public long sync() {
    long wanted = lastIndex;
    if (syncedIndex >= wanted) {
      return syncedIndex;
    }
    syncLock.lock();
    try {
      requireUsable();
      if (syncedIndex < wanted) {
        long last = lastIndex;
        try {
          long begun = System.nanoTime();
          lastSegment().sync();
          syncTimes.accept(System.nanoTime() - begun);
        } catch (IOException e) {
          throw broken(e);
        }
        syncedIndex = last;
      }
      return syncedIndex;
    } finally {
      syncLock.unlock();
    }
  }

  /**
   * Registers a consumer that receives the duration of each later fsync, in nanoseconds. The
   * consumer must not block.
   */
  public void reportSyncTimes(LongConsumer consumer) {
    syncTimes = consumer;
  }

  /** Index up to which entries are durable. */
  public long syncedIndex() {
    return syncedIndex;
  }

  public Path directory() {
    return directory;
  }

  /** Whether the file with the newest entries is still there. Any thread may call this method. */
  public boolean hasLastSegment() {
    if (lastSegmentExists()) {
      return true;
    }
    // The file may seem to be missing only because another thread is renaming it. Files are renamed
    // under this lock, so check again with the lock held. The first check runs without the lock, so
    // that syncs normally do not wait for this thread.
    syncLock.lock();
    try {
      return lastSegmentExists();
    } finally {
      syncLock.unlock();
    }
  }

  private boolean lastSegmentExists() {
    List<Segment> now = List.copyOf(segments);
    return !now.isEmpty() && now.getLast().exists();
  }

  /** Whether the lock for syncs becomes free within this time. */
  public boolean isFreeWithin(Duration time) throws InterruptedException {
    if (!syncLock.tryLock(time.toNanos(), TimeUnit.NANOSECONDS)) {
      return false;
    }
    syncLock.unlock();
    return true;
  }

  @Override
  public void truncateFrom(long index) {
    syncLock.lock();
    try {
      try {
        while (segments.size() > 1 && lastSegment().base().index() + 1 >= index) {
          segments.removeLast().delete();
        }
        if (!lastSegment().isOpen()) {
          lastSegment().reopen();
        }
        if (index <= lastSegment().lastIndex()) {
          lastSegment().truncateFrom(index);
        }
      } catch (IOException e) {
        throw broken(e);
      }
      lastSegmentChanged();
      syncedIndex = Math.min(syncedIndex, lastIndex);
    } finally {
      syncLock.unlock();
    }
  }

  @Override
  public void reset(LogPosition base) {
    syncLock.lock();
    try {
      forgetMembers(base);
      try {
        // Delete the newest segment first, so that a crash leaves no gap between segments.
        while (!segments.isEmpty()) {
          segments.removeLast().delete();
        }
        segments.add(Segment.create(directory, base));
      } catch (IOException e) {
        throw broken(e);
      }
      lastSegmentChanged();
      syncedIndex = lastIndex;
    } finally {
      syncLock.unlock();
    }
  }

  /** Returns the index range and the size of each segment, oldest first. */
  public List<LogRetention.Extent> extents() {
    return segments.stream()
        .map(s -> new LogRetention.Extent(s.base().index() + 1, s.lastIndex(), s.size()))
        .toList();
  }

  /** Deletes each segment that contains no entry after this index, except the last segment. */
  public void purge(long upToIndex) {
    requireUsable();
    try {
      // No lock is needed: a concurrent sync uses only the last segment, which this loop never
      // deletes.
      while (segments.size() > 1 && segments.getFirst().lastIndex() <= upToIndex) {
        segments.removeFirst().delete();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("old segments of the Raft log cannot be deleted", e);
    }
  }

  /**
   * Rereads one finished segment from the disk and verifies it. Successive calls cycle through all
   * finished segments. Only one thread may call this method.
   *
   * @throws IOException if the segment is damaged
   * @throws LogStorageException if the segment cannot be read now
   */
  void verifyNextSegment() throws IOException {
    long last = verifiedIndex;
    for (Segment segment : segments) {
      if (!segment.isOpen() && segment.lastIndex() > last) {
        verifiedIndex = segment.lastIndex();
        verify(segment);
        return;
      }
    }
    verifiedIndex = -1;
  }

  private void verify(Segment segment) throws IOException {
    try {
      segment.verify();
    } catch (IOException | LogStorageException e) {
      // Ignore the error if another thread has meanwhile deleted or reopened the segment, or has
      // closed the log.
      syncLock.lock();
      try {
        if (segments.contains(segment) && !segment.isOpen() && !closed) {
          throw e;
        }
      } finally {
        syncLock.unlock();
      }
    }
  }

  @Override
  public void close() throws IOException {
    close(!broken);
  }

  /**
   * Closes the files of a member that has failed. The next start treats these files like the files
   * of a process that was killed.
   */
  public void closeAfterFailure() throws IOException {
    close(false);
  }

  private void close(boolean complete) throws IOException {
    syncLock.lock();
    try {
      if (closed) {
        return;
      }
      closed = true;
      try {
        if (complete && lastIndex > lastSegment().base().index()) {
          // finish() syncs and renames the file. At the next start, the new name shows that the
          // whole file was synced.
          lastSegment().finish();
          syncedIndex = lastIndex;
        }
      } finally {
        segments.forEach(Segment::close);
      }
    } finally {
      syncLock.unlock();
    }
  }
}
