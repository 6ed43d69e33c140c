package toystore.tests.support.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory disk with a file system. Code that uses {@link Path} runs on it unchanged. This
 * class is thread-safe.
 *
 * <p>The disk models the kernel's page cache: reads return all written data, even data that are not
 * durable yet. {@link #afterPowerLoss} shows which data could remain after a power loss.
 */
public final class SimulatedDisk {
  private static final int NEVER = Integer.MAX_VALUE;

  /**
   * A snapshot of all paths on the disk, taken after one directory change (a creation, deletion or
   * rename).
   *
   * @param files the file at each path; the value is null for a directory
   * @param changed the directory in which the change was made
   * @param dropped whether a sync of that directory has failed since the change. Retrying the sync
   *     does not make such a change durable. It becomes durable only when a newer directory change
   *     is synced
   */
  private record Names(
      Map<String, @Nullable SimulatedFile> files, String changed, boolean dropped) {
    Names drop(String directory) {
      return changed.equals(directory) ? new Names(files, changed, true) : this;
    }
  }

  private final SimulatedFileSystem fileSystem = new SimulatedFileSystem(this);

  /**
   * The snapshots of the paths, oldest first. The first snapshot is durable. Each further snapshot
   * is the result of one directory change that is not synced yet, and the last one is the current
   * state.
   */
  private final List<Names> names = new ArrayList<>();

  private Runnable beforeChange = () -> {};
  private int syncsBeforeFailure = NEVER;
  private int readsBeforeFailure = -1;
  private boolean writesFail;
  private boolean hangs;

  public SimulatedDisk() {
    Map<String, @Nullable SimulatedFile> root = new TreeMap<>();
    root.put("/", null);
    names.add(new Names(root, "/", false));
  }

  private SimulatedDisk(Names left) {
    names.add(left);
  }

  /** Returns the root directory of this disk. */
  public Path root() {
    return fileSystem.getPath("/");
  }

  /** Sets an action that runs before each write, each sync, and each change of a directory. */
  public synchronized void beforeEachChange(Runnable action) {
    beforeChange = action;
  }

  /**
   * Lets the given number of syncs succeed, and makes all later syncs fail.
   *
   * <p>When a sync fails, the disk marks the file's dirty pages as clean without writing them, as
   * Linux does. Reads still return the new content of these pages. But even a sync that succeeds
   * after {@link #endFailures} does not make that content durable.
   */
  public synchronized void failSyncsAfter(int successful) {
    syncsBeforeFailure = successful;
  }

  /** Lets the given number of reads succeed, and then makes one read fail. */
  public synchronized void failOneReadAfter(int successful) {
    readsBeforeFailure = successful;
  }

  /** Makes every write fail. */
  public synchronized void failWrites() {
    writesFail = true;
  }

  /** Makes later writes and syncs succeed. */
  public synchronized void endFailures() {
    syncsBeforeFailure = NEVER;
    writesFail = false;
  }

  /** Makes each later write and sync wait until {@link #resume}. */
  public synchronized void hang() {
    hangs = true;
  }

  public synchronized void resume() {
    hangs = false;
    notifyAll();
  }

  /**
   * Returns a new disk with the content that this disk could have after a power loss: all synced
   * data, and a random part of the unsynced data. This disk does not change.
   */
  public synchronized SimulatedDisk afterPowerLoss(Random random) {
    boolean wholePages = random.nextBoolean();
    Map<SimulatedFile, SimulatedFile> left = new HashMap<>();
    Names kept = names.get(random.nextInt(names.size()));
    Map<String, @Nullable SimulatedFile> files = new TreeMap<>();
    kept.files()
        .forEach((name, file) ->
            files.put(
                name,
                file == null
                    ? null
                    : left.computeIfAbsent(file, f -> f.afterPowerLoss(random, wholePages))));
    return new SimulatedDisk(new Names(files, kept.changed(), false));
  }

  /**
   * Makes a random part of the unsynced data durable, as the kernel's background writeback can at
   * any time.
   */
  public synchronized void writeBackSome(Random random) {
    for (SimulatedFile file : current().values()) {
      if (file != null) {
        file.writeBackSome(random);
      }
    }
  }

  // Operations that the simulated file system and its channels call

  private Map<String, @Nullable SimulatedFile> current() {
    return names.getLast().files();
  }

  synchronized boolean exists(Path path) {
    return current().containsKey(path.toString());
  }

  /** Returns the file at this path, or null if the path does not exist or is a directory. */
  synchronized @Nullable SimulatedFile file(Path path) {
    return current().get(path.toString());
  }

  synchronized List<String> list(Path directory) {
    return current().keySet().stream()
        .filter(name -> !name.equals("/") && parent(name).equals(directory.toString()))
        .toList();
  }

  private static String parent(String name) {
    return name.lastIndexOf('/') == 0 ? "/" : name.substring(0, name.lastIndexOf('/'));
  }

  synchronized void add(Path path, @Nullable SimulatedFile file) {
    beforeChange();
    Map<String, @Nullable SimulatedFile> changed = new TreeMap<>(current());
    changed.put(path.toString(), file);
    names.add(new Names(changed, parent(path.toString()), false));
  }

  synchronized void remove(Path path) {
    beforeChange();
    Map<String, @Nullable SimulatedFile> changed = new TreeMap<>(current());
    changed.remove(path.toString());
    names.add(new Names(changed, parent(path.toString()), false));
  }

  /** Renames a file, or a directory with everything in it. */
  synchronized void rename(Path from, Path to) {
    beforeChange();
    Map<String, @Nullable SimulatedFile> changed = new TreeMap<>();
    current()
        .forEach((name, file) -> {
          boolean moved = name.equals(from.toString()) || name.startsWith(from + "/");
          if (moved) {
            changed.put(to + name.substring(from.toString().length()), file);
          } else {
            changed.putIfAbsent(name, file);
          }
        });
    names.add(new Names(changed, parent(to.toString()), false));
  }

  synchronized int length(SimulatedFile file) {
    return file.length();
  }

  synchronized void read(SimulatedFile file, int position, byte[] into) throws IOException {
    if (readsBeforeFailure >= 0 && readsBeforeFailure-- == 0) {
      throw new IOException("Input/output error");
    }
    file.read(position, into);
  }

  synchronized void write(SimulatedFile file, int position, byte[] from) throws IOException {
    beforeChange();
    if (writesFail) {
      throw new IOException("Input/output error");
    }
    file.write(position, from);
  }

  synchronized void truncate(SimulatedFile file, int length) {
    beforeChange();
    file.truncate(length);
  }

  synchronized void sync(SimulatedFile file) throws IOException {
    beforeChange();
    if (syncFails()) {
      file.dropDirtyPages();
      throw new IOException("Input/output error");
    }
    file.sync();
  }

  /**
   * Makes the creations, deletions and renames in a directory durable. All earlier changes of other
   * directories become durable with them.
   */
  synchronized void syncDirectory(Path directory) throws IOException {
    beforeChange();
    String name = directory.toString();
    if (syncFails()) {
      names.replaceAll(change -> change.drop(name));
      throw new IOException("Input/output error");
    }
    int last = names.size() - 1;
    while (last > 0 && (names.get(last).dropped() || !names.get(last).changed().equals(name))) {
      last--;
    }
    names.subList(0, last).clear();
  }

  private boolean syncFails() {
    if (syncsBeforeFailure > 0 && syncsBeforeFailure != NEVER) {
      syncsBeforeFailure--;
      return false;
    }
    return syncsBeforeFailure == 0;
  }

  private void beforeChange() {
    boolean interrupted = false;
    while (hangs) {
      try {
        wait();
      } catch (InterruptedException e) {
        // Keeps waiting, because an interrupt does not end a real system call that waits for a
        // disk.
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    beforeChange.run();
  }
}
