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
 * The pages of files that processes have written and the disk does not contain yet. They are in the
 * page cache of the kernel.
 */
record UnsyncedPages(List<Page> pages) {
  static final int PAGE_BYTES = 4096;
  static final UnsyncedPages NONE = new UnsyncedPages(List.of());

  private static final int PIECE_BYTES = 256 * PAGE_BYTES;

  /**
   * One page.
   *
   * @param file the path of the file within the file system
   * @param identity attributes that distinguish the file from a file that replaces it
   * @param written the content that processes read
   * @param onDisk the content of the disk; shorter than a page if the file ends there
   */
  record Page(Path file, Map<String, Object> identity, long offset, byte[] written, byte[] onDisk) {
    PageId id() {
      return new PageId((Long) identity.getOrDefault("ino", -1L), offset / PAGE_BYTES);
    }
  }

  /** The number of a page within the file that has this inode. */
  record PageId(long inode, long number) {}

  /**
   * Compares a file system with its disk.
   *
   * @param mountPoint the file system as processes see it
   * @param disk a copy of the disk, which is mounted at this path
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
      for (long start = 0; start < written.length(); start += PIECE_BYTES) {
        byte[] now = read(written, start, PIECE_BYTES);
        byte[] before = read(disk, start, PIECE_BYTES);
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

  private static byte[] page(byte[] piece, int at) {
    return Arrays.copyOfRange(
        piece, Math.min(at, piece.length), Math.min(at + PAGE_BYTES, piece.length));
  }

  private static byte[] read(RandomAccessFile file, long position, int length) throws IOException {
    byte[] bytes = new byte[Math.clamp(file.length() - position, 0, length)];
    file.seek(position);
    file.readFully(bytes);
    return bytes;
  }

  /** Writes a random part of these pages to a file system that has lost power. */
  void writeSome(Path mountPoint, Random random) throws IOException {
    int quarters = random.nextInt(5);
    for (Page page : pages) {
      if (random.nextInt(4) < quarters) {
        replace(mountPoint, page, page.written);
      }
    }
  }

  /**
   * Restores the old content of these pages on a file system that has lost power.
   *
   * @param writtenAgain the pages that a process has written again since
   */
  void remove(Path mountPoint, Set<PageId> writtenAgain) throws IOException {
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
