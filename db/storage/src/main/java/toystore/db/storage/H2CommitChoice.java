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
 * Chooses the commit at which an H2 file opens. After a crash, {@link UnsyncedWrites} names it.
 * After a normal stop, the header of the file does.
 *
 * <p>Neither does if a release before 1.3.0 has closed the file, if the list is lost, or if the
 * file is cut short. The newest chunk then follows the header's chunk or the last chunk of the
 * file. The text of a row can look like a chunk in those places. So a candidate counts only if its
 * layout gives the place and the millisecond of another chunk.
 *
 * <p>This search tells a commit from a torn one by its time, and so assumes that the clock was not
 * set back after an earlier crash. The result can be older than the lost commit. The node then logs
 * a warning, and starts only if its Raft log or another replica has the later entries.
 */
final class H2CommitChoice {
  private static final System.Logger LOG = System.getLogger(H2CommitChoice.class.getName());

  private final H2Layout layout;
  private final Map<String, String> header;

  /** Later commits are not known to be whole. */
  private long maxVersion = Long.MAX_VALUE;

  private @Nullable SFChunk best;
  private List<SFChunk> chunksOfBest = List.of();

  H2CommitChoice(H2Layout layout, Map<String, String> header) {
    this.layout = layout;
    this.header = header;
  }

  /**
   * Returns the chunk of the commit.
   *
   * @param listed the newest whole chunk according to the list, if there is a list
   * @throws DamagedFileException if the file has no usable commit
   */
  SFChunk choose(H2Chunk.@Nullable Place listed) {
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
    // An older commit may be whole. But H2 would then overwrite all later data, of which only one
    // bit may be damaged.
    if (!liveChunks().allMatch(layout::isInPlace)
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
      // The predicted place can still hold a commit that an earlier crash has undone.
      followUnpredicted(named);
    }
    // H2 does not write the header when it appends a chunk.
    long liveEnd =
        liveChunks()
            .filter(layout::isInPlace)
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
   * If a chunk is not where the previous one predicts, the header names the previous one. A new
   * chunk always begins where another one or the header ends.
   */
  private void followUnpredicted(SFChunk previous) {
    long next = previous.version + 1;
    chunksOf(previous).forEach(chunk -> follow(at(chunk.block + chunk.len, next)));
    follow(at(HEADER_BLOCKS, next));
  }

  /**
   * Tries a chunk and its successors, each of which predicts the place of the next one.
   *
   * @return whether one of them is now the best commit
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
        if (chunks.stream().anyMatch(other -> other.id != chunk.id && layout.isInPlace(other))) {
          best = chunk;
          chunksOfBest = chunks;
          return true;
        }
      }
    }
    return false;
  }

  /**
   * A commit that an earlier crash has undone can be torn, and can have the same or a higher
   * version than those that replaced it. But it has an older time.
   */
  private static boolean isLater(SFChunk chunk, SFChunk than) {
    return chunk.time > than.time || (chunk.time == than.time && chunk.version > than.version);
  }

  /** The chunks of a commit, or none if its layout is unreadable. */
  private List<SFChunk> chunksOf(SFChunk commit) {
    try {
      return layout.load(commit);
    } catch (RuntimeException | AssertionError _) {
      return List.of();
    }
  }
}
