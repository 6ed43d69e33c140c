package toystore.db.storage;

import static toystore.db.storage.H2Chunk.BLOCK_BYTES;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.SFChunk;
import org.h2.mvstore.SingleFileStore;
import org.jspecify.annotations.Nullable;
import toystore.db.log.files.UninterruptibleFile;

/**
 * Opens an H2 file with H2's low-level storage layer, at the commit that {@link H2CommitChoice}
 * chooses, so that the recovery can inspect and correct the file.
 *
 * <p>H2 stores each commit as a {@linkplain H2Chunk chunk}. Each commit has a <i>layout</i>, which
 * lists the earlier chunks and their positions. A listed chunk is <i>live</i> if the commit needs
 * one of its pages, and <i>dead</i> otherwise.
 *
 * <p>An instance starts no thread and does not own the open file, so it need not be closed.
 */
final class H2Layout extends SingleFileStore {
  private final UninterruptibleFile file;
  private final H2Chunk.@Nullable ChunkLocation listed;
  private final OverwrittenBytes overwritten;
  private final Map<String, String> header;

  /** Dead chunks whose space a later commit has reused. */
  private final List<SFChunk> reused = new ArrayList<>();

  private boolean undoLogsChanged;

  /**
   * The exception of the last failed read, or null. It is kept here because H2 swallows the
   * exception, and treats an unreadable chunk as missing.
   */
  private @Nullable IOException readFailure;

  private H2Layout(
      UninterruptibleFile file,
      H2Chunk.@Nullable ChunkLocation listed,
      OverwrittenBytes overwritten)
      throws IOException {
    // Turn off the page cache. Two candidates for the newest commit can have the same chunk id, and
    // the cache would mix up their pages.
    super(Map.of("cacheSize", 0));
    this.file = file;
    this.listed = listed;
    this.overwritten = overwritten;
    this.header = H2Header.read(file);
    setSize(file.size());
  }

  /**
   * Reads the layout, and does not change the file.
   *
   * @param listed the newest complete chunk according to the list of {@link UnsyncedWrites}, or
   *     null if there is no such list
   * @throws DamagedFileException if the file has no usable commit
   */
  static H2Layout read(
      UninterruptibleFile file,
      H2Chunk.@Nullable ChunkLocation listed,
      OverwrittenBytes overwritten)
      throws IOException {
    H2Layout layout = new H2Layout(file, listed, overwritten);
    boolean empty;
    try {
      MVStore store = new MVStore.Builder().fileStore(layout).autoCommitDisabled().open();
      empty = store.getMapNames().isEmpty();
      layout.undoLogsChanged = InterruptedCommit.end(store);
    } catch (RuntimeException | AssertionError e) {
      layout.throwReadFailure();
      // Treat every other failure as damage. H2 does not validate every number that it reads from
      // the file, so damage can cause any exception.
      throw e instanceof DamagedFileException damage
          ? damage
          : new DamagedFileException("the file cannot be read: " + e.getMessage(), e);
    }
    layout.throwReadFailure();
    if (empty) {
      throw new DamagedFileException(
          "the file has " + file.size() + " bytes but contains no tables");
    }
    return layout;
  }

  private void throwReadFailure() throws IOException {
    if (readFailure != null) {
      throw readFailure;
    }
  }

  /**
   * Loads the commit that {@link H2CommitChoice} chooses, instead of running H2's own search for
   * the newest chunk.
   */
  @Override
  protected void readStoreHeader(boolean recoveryMode) {
    storeHeader.putAll(header);
    processCommonHeaderAttributes();
    List<SFChunk> chunks = load(new H2CommitChoice(this, header).choose(listed));
    for (SFChunk chunk : chunks) {
      if (isLive(chunk)) {
        markUsed(chunk.block * BLOCK_BYTES, chunk.len * BLOCK_BYTES);
      }
    }
    for (SFChunk chunk : chunks) {
      if (isLive(chunk)) {
        continue;
      }
      if (isAtListedPosition(chunk)
          && freeSpace.isFree(chunk.block * BLOCK_BYTES, chunk.len * BLOCK_BYTES)) {
        markUsed(chunk.block * BLOCK_BYTES, chunk.len * BLOCK_BYTES);
      } else {
        reused.add(chunk);
      }
    }
  }

  /**
   * Makes a commit the current one, and returns its own chunk and all chunks in its layout. H2
   * throws an unchecked exception if the layout is unreadable.
   */
  List<SFChunk> load(SFChunk commit) {
    // Clear the previously loaded commit first. Otherwise H2 could look up a chunk in the layout of
    // that commit.
    setLastChunk(null);
    setLastChunk(commit);
    // Iterate only for the side effect: H2 adds each chunk that it visits to getChunks().
    getChunksFromLayoutMap().forEach(_ -> {});
    return List.copyOf(getChunks().values());
  }

  static boolean isLive(SFChunk chunk) {
    return chunk.maxLenLive > 0;
  }

  /**
   * Returns whether the file really has the header and the footer of this chunk at the position
   * that the layout states.
   */
  boolean isAtListedPosition(SFChunk chunk) {
    SFChunk found = chunkAt(chunk.block);
    // Compare the time too, because after a crash H2 can give the id of a lost chunk to a new
    // chunk.
    return found != null && found.id == chunk.id && found.time == chunk.time;
  }

  /**
   * Returns the chunk that appears to begin at this block, or null. The result can be a false
   * match, because the text of a row can look like a chunk.
   */
  @Nullable SFChunk chunkAt(long block) {
    SFChunk start = block < H2Chunk.HEADER_BLOCKS ? null : readChunkHeaderOptionally(block);
    return start == null ? null : readChunkHeaderAndFooter(block, start.id);
  }

  /**
   * Returns the chunk that appears to end directly before this block, or null. The result can be a
   * false match, because the text of a row can look like a chunk.
   */
  @Nullable SFChunk chunkBefore(long block) {
    SFChunk footer = readChunkFooter(block);
    return footer == null ? null : chunkAt(footer.block);
  }

  H2Chunk.ChunkLocation newest() {
    SFChunk chunk = Objects.requireNonNull(lastChunk);
    return new H2Chunk.ChunkLocation(chunk.version, chunk.block * BLOCK_BYTES);
  }

  /**
   * Writes a commit with up to two corrections, and does not sync the file.
   *
   * <p>The first correction stores the changes with which {@link InterruptedCommit} has ended
   * interrupted transactions. The second correction removes from the layout each dead chunk whose
   * space was reused. This is needed because H2 looks for every listed chunk when it opens the
   * file. If a chunk were missing, H2 would ignore the file header and run its own, unsafe search
   * for the newest chunk.
   *
   * @return whether there was anything to correct
   */
  boolean commitCorrections() {
    if (reused.isEmpty() && !undoLogsChanged) {
      return false;
    }
    reused.forEach(this::dropDeadChunk);
    getMvStore().commit();
    return true;
  }

  /**
   * Points the file header to the newest commit, truncates the unused end of the file, and syncs
   * the file.
   */
  void markAsClosed() throws IOException {
    writeFully(null, 0, H2Header.pointingTo(file, newest().position()));
    long end = getChunks().values().stream().mapToLong(c -> c.block + c.len).max().orElseThrow();
    truncate(end * BLOCK_BYTES);
    sync();
  }

  @Override
  public ByteBuffer readFully(@Nullable SFChunk chunk, long position, int length) {
    if (position < 0 || length > size() - position) {
      throw DataUtils.newMVStoreException(
          DataUtils.ERROR_READING_FAILED, "The file ends before byte {0}", position + length);
    }
    try {
      return H2Chunk.read(file, position, length);
    } catch (IOException e) {
      readFailure = e;
      throw new UncheckedIOException(e);
    }
  }

  @Override
  protected void writeFully(@Nullable SFChunk chunk, long position, ByteBuffer bytes) {
    change(() -> {
      if (!H2Chunk.read(file, position, bytes.remaining()).equals(bytes)) {
        overwritten.keep(position, position + bytes.remaining());
      }
      file.write(bytes, position);
    });
  }

  @Override
  public void truncate(long length) {
    change(() -> {
      overwritten.keep(length, file.size());
      file.truncate(length);
    });
  }

  @Override
  public void sync() {
    change(() -> file.force(true));
  }

  @FunctionalInterface
  private interface Change {
    void run() throws IOException;
  }

  private void change(Change change) {
    try {
      change.run();
      setSize(file.size());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
