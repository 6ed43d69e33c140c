package toystore.lab.faults;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The file pages that processes have written but that have not reached the disk yet. They exist
 * only in the page cache of the kernel.
 */
record UnsyncedPages(List<Page> pages) {
  static final int PAGE_BYTES = 4096;
  static final UnsyncedPages NONE = new UnsyncedPages(List.of());

  private static final int CHUNK_BYTES = 256 * PAGE_BYTES;

  /**
   * One unsynced page.
   *
   * @param file the path of the file within the file system
   * @param identity the inode and the creation time, which distinguish the file from a later file
   *     with the same path
   * @param written the new content of the page, which processes see when they read it
   * @param onDisk the old content of the page on the disk; shorter than a page if the file ends
   *     there
   */
  record Page(Path file, Map<String, Object> identity, long offset, byte[] written, byte[] onDisk) {
    PageId id() {
      return new PageId((Long) identity.getOrDefault("ino", -1L), offset / PAGE_BYTES);
    }
  }

  /** Identifies a page by the inode of its file and its page number within that file. */
  record PageId(long inode, long number) {}

  /**
   * Finds the unsynced pages by comparing a live file system with a copy of its disk.
   *
   * @param mountPoint the mount point of the live file system, which processes use
   * @param disk the mount point of the copy of the disk
   */
  static UnsyncedPages of(Path mountPoint, Path disk) throws IOException {
    List<Page> pages = new ArrayList<>();
    try (Stream<Path> files = Files.walk(mountPoint)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path path = mountPoint.relativize(file);
        Path onDisk = disk.resolve(path.toString());
        if (Files.exists(onDisk) && identity(file).equals(identity(onDisk))) {
          compare(path, file, onDisk, pages);
        }
      }
    }
    return new UnsyncedPages(pages);
  }

  private static Map<String, Object> identity(Path file) throws IOException {
    return Map.copyOf(Files.readAttributes(file, "unix:ino,creationTime"));
  }

  private static void compare(Path path, Path file, Path onDisk, List<Page> pages)
      throws IOException {
    try (RandomAccessFile written = new RandomAccessFile(file.toFile(), "r");
        RandomAccessFile disk = new RandomAccessFile(onDisk.toFile(), "r")) {
      for (long start = 0; start < written.length(); start += CHUNK_BYTES) {
        byte[] now = read(written, start, CHUNK_BYTES);
        byte[] before = read(disk, start, CHUNK_BYTES);
        if (!Arrays.equals(now, before)) {
          for (int at = 0; at < now.length; at += PAGE_BYTES) {
            byte[] page = page(now, at);
            byte[] old = page(before, at);
            if (!Arrays.equals(page, old)) {
              pages.add(new Page(path, identity(file), start + at, page, old));
            }
          }
        }
      }
    }
  }

  private static byte[] page(byte[] chunk, int at) {
    return Arrays.copyOfRange(
        chunk, Math.min(at, chunk.length), Math.min(at + PAGE_BYTES, chunk.length));
  }

  private static byte[] read(RandomAccessFile file, long position, int length) throws IOException {
    byte[] bytes = new byte[Math.clamp(file.length() - position, 0, length)];
    file.seek(position);
    file.readFully(bytes);
    return bytes;
  }

  /**
   * Writes a random subset of these pages to a file system after a simulated power loss, as if they
   * had reached the disk in time.
   */
  void writeSome(Path mountPoint, Random random) throws IOException {
    int quarters = random.nextInt(5);
    for (Page page : pages) {
      if (random.nextInt(4) < quarters) {
        replace(mountPoint, page, page.written);
      }
    }
  }

  /**
   * Restores the old content of these pages on a file system after a simulated power loss.
   *
   * @param writtenAgain the pages to leave unchanged, because a process has written them again
   *     after they were found to be unsynced
   */
  void restoreOldContent(Path mountPoint, Set<PageId> writtenAgain) throws IOException {
    for (Page page : pages) {
      if (!writtenAgain.contains(page.id())) {
        replace(mountPoint, page, Arrays.copyOf(page.onDisk, page.written.length));
      }
    }
  }

  private static void replace(Path mountPoint, Page page, byte[] content) throws IOException {
    Path file = mountPoint.resolve(page.file.toString());
    if (!Files.exists(file) || !identity(file).equals(page.identity)) {
      return;
    }
    try (RandomAccessFile opened = new RandomAccessFile(file.toFile(), "rw")) {
      opened.seek(page.offset);
      opened.write(content);
    }
  }
}
