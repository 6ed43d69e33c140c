package toystore.lab.faults;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * A small file system in an image file, which is mounted as the data directory of a node. An
 * experiment can fill the file system or simulate a loss of power. Mounting needs root.
 *
 * <p>The image file represents the disk. Until the kernel writes data to the image file, the data
 * exist only in memory. A copy of the image therefore has the same content as a disk after a power
 * loss: all synced data, and those unsynced data that the kernel had already written.
 */
public final class LoopDisk {
  private static final Duration UNMOUNT_TIMEOUT = Duration.ofSeconds(10);
  private static final long UNMOUNT_RETRY_MS = 20;
  private static final int MEBIBYTE = 1 << 20;

  private final Path image;
  private final Path mountPoint;
  private final List<DroppedPages> droppedPages = new ArrayList<>();
  private UnsyncedPages unsynced = UnsyncedPages.NONE;

  /**
   * The pages that a simulated fsync failure has kept from reaching the disk, and the writes that
   * the node has made since that failure. The next simulated power loss discards these pages,
   * except those that the node has written again.
   */
  private record DroppedPages(UnsyncedPages pages, RecordedWrites writes) {}

  private LoopDisk(Path image, Path mountPoint) {
    this.image = image;
    this.mountPoint = mountPoint;
  }

  /**
   * Returns whether this machine can mount an image file. This method tries a real mount, because
   * some containers do not allow mounts even for root.
   */
  public static boolean isSupported(Path temporary) throws IOException, InterruptedException {
    if (!ExternalProgram.exists("mkfs.ext4")
        || !ExternalProgram.exists("mount")
        || !ExternalProgram.exists("losetup")) {
      return false;
    }
    Path image = temporary.resolve("trial.img");
    try {
      mount(image, temporary.resolve("trial"), 8).unmount();
      return true;
    } catch (IOException e) {
      System.getLogger(LoopDisk.class.getName())
          .log(System.Logger.Level.INFO, "no file system can be mounted: {0}", e.getMessage());
      return false;
    } finally {
      Files.deleteIfExists(image);
      Files.deleteIfExists(temporary.resolve("trial"));
    }
  }

  /** Creates an empty file system and mounts it. */
  public static LoopDisk mount(Path image, Path mountPoint, int megabytes)
      throws IOException, InterruptedException {
    try (FileChannel file =
        FileChannel.open(image, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      // The file is sparse, so it occupies disk space only where data were written.
      file.write(ByteBuffer.allocate(1), (long) megabytes * MEBIBYTE - 1);
    }
    ExternalProgram.run(
        "mkfs.ext4", "-q", "-F", "-m", "0", "-E", "lazy_itable_init=1", image.toString());
    Files.createDirectories(mountPoint);
    LoopDisk disk = new LoopDisk(image, mountPoint);
    disk.mount();
    return disk;
  }

  private void mount() throws IOException, InterruptedException {
    ExternalProgram.run("mount", "-o", "loop", image.toString(), mountPoint.toString());
  }

  private Path filler() {
    return mountPoint.resolve("ballast");
  }

  /** Fills all free space of the file system with one large file. */
  public void fill() throws IOException, InterruptedException {
    long left = Files.getFileStore(mountPoint).getUsableSpace();
    if (left > MEBIBYTE) {
      ExternalProgram.run("fallocate", "-l", Long.toString(left - MEBIBYTE), filler().toString());
    }
    try (FileChannel file =
        FileChannel.open(
            filler(),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE,
            StandardOpenOption.APPEND)) {
      ByteBuffer zeros = ByteBuffer.allocate(4096);
      while (true) {
        zeros.clear();
        file.write(zeros);
      }
    } catch (IOException e) {
      if (!String.valueOf(e.getMessage()).contains("No space")) {
        throw e;
      }
    }
  }

  /** Frees the space that {@link #fill} used. */
  public void free() throws IOException {
    if (Files.exists(filler())) {
      // Truncate and sync the file first, which frees its space at once. A deletion frees the space
      // only after the file system has committed the deletion, and only when no process has the
      // file open. A child process that this JVM is just starting may have inherited the file's
      // descriptor.
      try (FileChannel file = FileChannel.open(filler(), StandardOpenOption.WRITE)) {
        file.truncate(0).force(true);
      }
      Files.delete(filler());
    }
  }

  /**
   * Copies the image file, to save the state that the disk would have after a power loss. The copy
   * lacks the pages that exist only in the page cache. This method also finds these pages, and
   * keeps them in {@code unsynced}.
   */
  void takeSnapshot() throws IOException, InterruptedException {
    ExternalProgram.run("cp", "--sparse=always", image.toString(), snapshot().toString());
    LoopDisk copy =
        new LoopDisk(snapshot(), mountPoint.resolveSibling(mountPoint.getFileName() + ".disk"));
    Files.createDirectories(copy.mountPoint);
    copy.mount();
    try {
      unsynced = UnsyncedPages.of(mountPoint, copy.mountPoint);
    } finally {
      copy.unmount();
      Files.delete(copy.mountPoint);
    }
  }

  private Path snapshot() {
    return image.resolveSibling(image.getFileName() + ".lost-power");
  }

  /**
   * Completes a simulated power loss, by replacing the image file with the copy from {@link
   * #takeSnapshot}. No process may have open files on the file system.
   *
   * @param random chooses some unsynced pages that survive the power loss too, because a real disk
   *     writes pages in any order. If null, all unsynced pages are lost
   */
  void restoreSnapshot(@Nullable Random random) throws IOException, InterruptedException {
    unmount();
    Files.move(snapshot(), image, StandardCopyOption.REPLACE_EXISTING);
    mount();
    if (random != null) {
      unsynced.writeSome(mountPoint, random);
    }
    unsynced = UnsyncedPages.NONE;
    for (DroppedPages dropped : droppedPages) {
      dropped.pages().restoreOldContent(mountPoint, dropped.writes().pages());
    }
    droppedPages.clear();
  }

  /**
   * Marks all pages that exist only in the page cache as dropped. Processes can still read these
   * pages, but the next simulated power loss discards them. No process may be writing to the file
   * system during this call.
   *
   * @param writes the record of all writes after this call. A dropped page that is written again is
   *     not discarded
   */
  void dropUnsyncedPages(RecordedWrites writes) throws IOException, InterruptedException {
    takeSnapshot();
    Files.delete(snapshot());
    droppedPages.add(new DroppedPages(unsynced, writes));
    unsynced = UnsyncedPages.NONE;
  }

  /** Unmounts the file system and keeps the image file. */
  public void unmount() throws IOException, InterruptedException {
    long deadline = System.nanoTime() + UNMOUNT_TIMEOUT.toNanos();
    while (true) {
      try {
        ExternalProgram.run("umount", mountPoint.toString());
        return;
      } catch (IOException e) {
        // A process that was just killed might still have files open.
        if (System.nanoTime() - deadline > 0) {
          throw e;
        }
        Thread.sleep(UNMOUNT_RETRY_MS);
      }
    }
  }
}
