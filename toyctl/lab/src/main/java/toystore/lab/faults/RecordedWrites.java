package toystore.lab.faults;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/**
 * The writes of a process that has loaded the library of a {@link DiskFaultShim}. For each write,
 * the library appends a record of three numbers to a file: the inode, the offset and the length.
 *
 * @param start the byte offset in {@code file} at which to start reading. Earlier records are
 *     ignored
 */
record RecordedWrites(Path file, int start) {
  private static final int RECORD_BYTES = 3 * Long.BYTES;

  /** Returns the pages that the process has written, completely or in part. */
  Set<UnsyncedPages.PageId> pages() throws IOException {
    ByteBuffer numbers = ByteBuffer.wrap(Files.readAllBytes(file)).position(start);
    numbers.order(ByteOrder.nativeOrder());
    Set<UnsyncedPages.PageId> pages = new HashSet<>();
    while (numbers.remaining() >= RECORD_BYTES) {
      long inode = numbers.getLong();
      long first = numbers.getLong();
      long end = first + numbers.getLong();
      for (long at = first / UnsyncedPages.PAGE_BYTES; at * UnsyncedPages.PAGE_BYTES < end; at++) {
        pages.add(new UnsyncedPages.PageId(inode, at));
      }
    }
    return pages;
  }
}
