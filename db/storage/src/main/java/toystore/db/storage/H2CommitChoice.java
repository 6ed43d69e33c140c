package toystore.db.storage;

import static toystore.db.storage.H2Chunk.BLOCK_BYTES;
import static toystore.db.storage.H2Chunk.HEADER_BLOCKS;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.SFChunk;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the commit at which an H2 file is opened. H2 stores each commit as a {@linkplain H2Chunk
 * chunk}. A chunk includes a <i>layout</i>, which lists the earlier chunks with their positions and
 * timestamps. A chunk also stores the position at which H2 expects to write the next chunk, called
 * the <i>predicted</i> position.
 *
 * <p>Usually no search is needed. After a crash, the list of {@link UnsyncedWrites} identifies the
 * newest complete chunk. After a normal stop, the file header points to that chunk.
 *
 * <p>This class must search if a release of the store before 1.3.0 has closed the file, if the list
 * is lost, or if the file is truncated. The search starts from two chunks: the chunk to which the
 * header points, and the last chunk in the file. It then follows their successors. User text in a
 * row can look exactly like a chunk, but a user cannot know when H2 wrote the real chunks. So the
 * search accepts a candidate only if its layout lists another chunk of the file with the correct
 * position and the correct timestamp, to the millisecond.
 *
 * <p>An earlier crash can have left torn (partly written) commits in the file. The search
 * recognizes them because their timestamps are older than those of the commits written after that
 * crash. So it assumes that the clock was not set back after the crash.
 *
 * <p>If the file has lost its newest commits, the search ends at an older commit. The node then
 * logs a warning, and starts only if its Raft log or another replica has the entries of the lost
 * commits.
 */
final class H2CommitChoice {
  private static final System.Logger LOG = System.getLogger(H2CommitChoice.class.getName());

  private final H2Layout layout;
  private final Map<String, String> header;

  /** The highest version that the search may choose. Commits with a higher version may be torn. */
  private long maxVersion = Long.MAX_VALUE;

  private @Nullable SFChunk best;
  private List<SFChunk> chunksOfBest = List.of();

  H2CommitChoice(H2Layout layout, Map<String, String> header) {
    this.layout = layout;
    this.header = header;
  }

  /**
   * Returns the chunk of the commit at which to open the file.
   *
   * @param listed the newest complete chunk according to the list of {@link UnsyncedWrites}, or
   *     null if there is no such list
   * @throws DamagedFileException if the file has no usable commit
   */
  SFChunk choose(H2Chunk.@Nullable ChunkLocation listed) {
    SFChunk named = listed == null ? null : at(listed.position() / BLOCK_BYTES, listed.version());
    boolean isNewest = named != null;
    if (named == null) {
      named = at(headerField("block"), headerField("version"));
      isNewest = named != null && headerField(H2Header.CLEAN) != 0;
    }
    if (named != null && isNewest) {
      best = named;
      chunksOfBest = layout.load(named);
    } else {
      maxVersion = listed == null ? Long.MAX_VALUE : listed.version();
      search(named);
    }
    if (best == null) {
      throw new DamagedFileException(
          "the file has " + layout.size() + " bytes but contains no tables");
    }
    // Report damage in two cases. Either the chosen commit lacks a chunk that it needs, or the
    // header points to a newer commit that is still in the file but is unusable. Do not fall back
    // to an older commit that may be intact. H2 would then treat the space of all later commits as
    // free and overwrite it, although perhaps only one bit of their data is damaged.
    if (!liveChunks().allMatch(layout::isAtListedPosition)
        || (named != null && best.version < Math.min(named.version, maxVersion))) {
      throw new DamagedFileException("a part of the newest commit is missing or damaged");
    }
    long expected = listed == null ? headerField("version") : listed.version();
    if (best.version < expected) {
      LOG.log(
          Level.WARNING,
          "the H2 file has lost its commits {0} to {1}, which the Raft log must now replace",
          Long.toString(best.version + 1),
          Long.toString(expected));
    }
    return best;
  }

  private Stream<SFChunk> liveChunks() {
    return chunksOfBest.stream().filter(H2Layout::isLive);
  }

  private long headerField(String name) {
    return DataUtils.readHexLong(header, name, 0);
  }

  private @Nullable SFChunk at(long block, long version) {
    SFChunk chunk = layout.chunkAt(block);
    return chunk != null && chunk.version == version ? chunk : null;
  }

  private void search(@Nullable SFChunk named) {
    follow(named);
    if (named != null) {
      // Also look for the next chunk at other positions than the predicted position. The chunk that
      // was found at the predicted position may be a stale commit that was discarded after an
      // earlier crash.
      followUnpredicted(named);
    }
    // Also search backwards from the end of the file, because H2 does not update the header when it
    // appends a chunk.
    long liveEnd =
        liveChunks()
            .filter(layout::isAtListedPosition)
            .mapToLong(chunk -> chunk.block + chunk.len)
            .max()
            .orElse(HEADER_BLOCKS);
    long end = layout.size() / BLOCK_BYTES;
    while (end > liveEnd && !follow(layout.chunkBefore(end))) {
      end--;
    }
    if (best != null) {
      followUnpredicted(best);
    }
  }

  /**
   * Looks for the successor of {@code previous} at the positions that {@code previous} did not
   * predict. When H2 has written a chunk at such a position, the file header still points to the
   * previous chunk, so neither the header nor the prediction leads to the new chunk. Only a few
   * positions are possible: a new chunk always begins directly after another chunk, or directly
   * after the file header.
   */
  private void followUnpredicted(SFChunk previous) {
    long next = previous.version + 1;
    chunksOf(previous).forEach(chunk -> follow(at(chunk.block + chunk.len, next)));
    follow(at(HEADER_BLOCKS, next));
  }

  /**
   * Follows the chain of chunks that begins with {@code first}, in which each chunk predicts the
   * position of the next chunk. The newest valid chunk of the chain becomes {@link #best}, if it is
   * later than the best commit so far.
   *
   * @return whether {@link #best} has changed
   */
  private boolean follow(@Nullable SFChunk first) {
    List<SFChunk> chain = new ArrayList<>();
    for (SFChunk next = first; next != null; ) {
      SFChunk chunk = next;
      chain.add(chunk);
      next = at(chunk.next, chunk.version + 1);
      if (next != null && !isLater(next, chunk)) {
        break;
      }
    }
    for (SFChunk chunk : chain.reversed()) {
      if (chunk.version <= maxVersion && (best == null || isLater(chunk, best))) {
        List<SFChunk> chunks = chunksOf(chunk);
        if (chunks.stream()
            .anyMatch(other -> other.id != chunk.id && layout.isAtListedPosition(other))) {
          best = chunk;
          chunksOfBest = chunks;
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Returns whether {@code chunk} was written after {@code than}. Compares the timestamps first,
   * and uses the versions only to break a tie.
   *
   * <p>The versions alone would mislead. After a crash, H2 continues from an older commit and
   * assigns the following version numbers again. So a discarded commit, which may be torn, can have
   * a version at least as high as the commits that replaced it. Its timestamp, however, is older.
   */
  private static boolean isLater(SFChunk chunk, SFChunk than) {
    return chunk.time > than.time || (chunk.time == than.time && chunk.version > than.version);
  }

  /**
   * Returns a commit's own chunk and the chunks in its layout, or an empty list if the layout is
   * unreadable.
   */
  private List<SFChunk> chunksOf(SFChunk commit) {
    try {
      return layout.load(commit);
    } catch (RuntimeException | AssertionError _) {
      return List.of();
    }
  }
}
