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
 * H2's storage layer, opened at the commit that {@link H2CommitChoice} chooses. Each commit has a
 * layout: a list of the earlier chunks with their places. A listed chunk is live if the commit
 * needs one of its pages, and dead otherwise.
 *
 * <p>An object has no thread and no file of its own, so it needs no closing.
 */
final class H2Layout extends SingleFileStore {
  private final UninterruptibleFile file;
  private final H2Chunk.@Nullable Place listed;
  private final OverwrittenBytes overwritten;
  private final Map<String, String> header;

  /** Dead chunks whose space a later commit has reused. */
  private final List<SFChunk> reused = new ArrayList<>();

  private boolean undoLogsChanged;

  /** H2 takes a chunk that it cannot read for a missing one, and hides the reason. */
  private @Nullable IOException readFailure;

  private H2Layout(
      UninterruptibleFile file, H2Chunk.@Nullable Place listed, OverwrittenBytes overwritten)
      throws IOException {
    // A cache would confuse the pages of two candidates that have the same id.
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
   * @param listed the newest whole chunk according to {@link UnsyncedWrites}, if there is a list
   * @throws DamagedFileException if the file has no usable commit
   */
  static H2Layout read(
      UninterruptibleFile file, H2Chunk.@Nullable Place listed, OverwrittenBytes overwritten)
      throws IOException {
    H2Layout layout = new H2Layout(file, listed, overwritten);
    boolean empty;
    try {
      MVStore store = new MVStore.Builder().fileStore(layout).autoCommitDisabled().open();
      empty = store.getMapNames().isEmpty();
      layout.undoLogsChanged = InterruptedCommit.end(store);
    } catch (RuntimeException | AssertionError e) {
      layout.throwReadFailure();
      // H2 does not check every number that it reads from the file.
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

  /** Replaces H2's search for the newest chunk. */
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
      if (isInPlace(chunk)
          && freeSpace.isFree(chunk.block * BLOCK_BYTES, chunk.len * BLOCK_BYTES)) {
        markUsed(chunk.block * BLOCK_BYTES, chunk.len * BLOCK_BYTES);
      } else {
        reused.add(chunk);
      }
    }
  }

  /**
   * Returns a commit's own chunk and those in its layout. H2 throws if the layout is unreadable.
   */
  List<SFChunk> load(SFChunk commit) {
    // Otherwise H2 could look for a chunk in the layout of the previous candidate.
    setLastChunk(null);
    setLastChunk(commit);
    // H2 adds each chunk that it visits to getChunks().
    getChunksFromLayoutMap().forEach(_ -> {});
    return List.copyOf(getChunks().values());
  }

  static boolean isLive(SFChunk chunk) {
    return chunk.maxLenLive > 0;
  }

  /** Whether the header and the footer of a chunk are where a layout expects them. */
  boolean isInPlace(SFChunk chunk) {
    SFChunk found = chunkAt(chunk.block);
    // After a crash, another chunk can have the id of a lost one.
    return found != null && found.id == chunk.id && found.time == chunk.time;
  }

  /** What looks like a chunk that begins with this block. It can be the text of a row. */
  @Nullable SFChunk chunkAt(long block) {
    SFChunk start = block < H2Chunk.HEADER_BLOCKS ? null : readChunkHeaderOptionally(block);
    return start == null ? null : readChunkHeaderAndFooter(block, start.id);
  }

  /** What looks like a chunk that ends directly before this block. It can be the text of a row. */
  @Nullable SFChunk chunkBefore(long block) {
    SFChunk footer = readChunkFooter(block);
    return footer == null ? null : chunkAt(footer.block);
  }

  H2Chunk.Place newest() {
    SFChunk chunk = Objects.requireNonNull(lastChunk);
    return new H2Chunk.Place(chunk.version, chunk.block * BLOCK_BYTES);
  }

  /**
   * Commits the end of an {@link InterruptedCommit}, and a layout without the dead chunks whose
   * space was reused. If H2 missed one of them, it would search the file despite the header. Does
   * not sync the file.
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

  /** Durably names the newest commit in the header, and cuts off the free end of the file. */
  void markAsClosed() throws IOException {
    writeFully(null, 0, H2Header.naming(file, newest().position()));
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
