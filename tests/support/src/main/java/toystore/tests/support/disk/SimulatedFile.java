package toystore.tests.support.disk;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Random;

/**
 * A file as the processes see it, and as it is on the disk. A page is never changed after its
 * creation, so several versions of a file can share it.
 */
final class SimulatedFile {
  static final int PAGE_BYTES = 4096;
  private static final int SECTOR_BYTES = 512;
  private static final byte[] ZEROS = new byte[PAGE_BYTES];

  /** The content of a file at one moment. */
  private static final class Content {
    int length;
    byte[][] pages = {};

    Content copy() {
      Content copy = new Content();
      copy.length = length;
      copy.pages = pages.clone();
      return copy;
    }

    byte[] page(int number) {
      return number < pages.length ? pages[number] : ZEROS;
    }

    void setPage(int number, byte[] page) {
      int known = pages.length;
      if (number >= known) {
        pages = Arrays.copyOf(pages, Math.max(number + 1, 2 * known));
        Arrays.fill(pages, known, pages.length, ZEROS);
      }
      pages[number] = Arrays.equals(page, ZEROS) ? ZEROS : page;
    }

    void truncate(int newLength) {
      if (newLength < length) {
        byte[] last = page(newLength / PAGE_BYTES).clone();
        Arrays.fill(last, newLength % PAGE_BYTES, PAGE_BYTES, (byte) 0);
        setPage(newLength / PAGE_BYTES, last);
        Arrays.fill(pages, newLength / PAGE_BYTES + 1, pages.length, ZEROS);
        length = newLength;
      }
    }
  }

  private final Content cached;
  private final Content durable;

  /** The pages that the kernel still has to write to the disk. */
  private final BitSet dirty = new BitSet();

  SimulatedFile() {
    this(new Content(), new Content());
  }

  private SimulatedFile(Content cached, Content durable) {
    this.cached = cached;
    this.durable = durable;
  }

  /** Whether both pages are the same object, which is faster than to compare their content. */
  @SuppressWarnings("ReferenceEquality")
  private static boolean isSame(byte[] page, byte[] other) {
    return page == other;
  }

  int length() {
    return cached.length;
  }

  /**
   * Reads bytes.
   *
   * @param into a new array
   */
  void read(int position, byte[] into) {
    int done = 0;
    while (done < into.length) {
      int at = position + done;
      int piece = Math.min(into.length - done, PAGE_BYTES - at % PAGE_BYTES);
      byte[] page = cached.page(at / PAGE_BYTES);
      if (!isSame(page, ZEROS)) {
        System.arraycopy(page, at % PAGE_BYTES, into, done, piece);
      }
      done += piece;
    }
  }

  void write(int position, byte[] from) {
    int done = 0;
    while (done < from.length) {
      int at = position + done;
      int number = at / PAGE_BYTES;
      int piece = Math.min(from.length - done, PAGE_BYTES - at % PAGE_BYTES);
      byte[] page = cached.page(number);
      // Most writes of whole pages write zeros over zeros.
      if (!Arrays.equals(page, 0, piece, from, done, done + piece) || piece < PAGE_BYTES) {
        page = page.clone();
        System.arraycopy(from, done, page, at % PAGE_BYTES, piece);
        cached.setPage(number, page);
      }
      dirty.set(number);
      done += piece;
    }
    cached.length = Math.max(cached.length, position + from.length);
  }

  void truncate(int length) {
    if (length < cached.length) {
      cached.truncate(length);
      dirty.set(length / PAGE_BYTES);
    }
  }

  /** Writes all dirty pages to the disk. */
  void sync() {
    durable.truncate(cached.length);
    durable.length = cached.length;
    dirty.stream().forEach(page -> durable.setPage(page, cached.page(page)));
    dirty.clear();
  }

  /** Marks all pages as clean without writing them, as Linux does after a failed write. */
  void dropDirtyPages() {
    dirty.clear();
  }

  /**
   * The file after a power loss. Each sector that was not synced has its old or its new content.
   *
   * @param wholePages whether the disk keeps or loses the sectors of a page together
   */
  SimulatedFile afterPowerLoss(Random random, boolean wholePages) {
    Content left = durable.copy();
    writeSome(left, random, wholePages);
    return new SimulatedFile(left.copy(), left);
  }

  /** Writes some dirty sectors to the disk, as the kernel does at any time. */
  void writeBackSome(Random random) {
    writeSome(durable, random, false);
  }

  private void writeSome(Content disk, Random random, boolean wholePages) {
    int share = random.nextInt(5);
    dirty.stream()
        .forEach(page -> disk.setPage(page, someSectors(disk, page, random, share, wholePages)));
    if (cached.length >= disk.length) {
      disk.length += random.nextInt(cached.length - disk.length + 1);
    } else if (random.nextBoolean()) {
      disk.truncate(cached.length);
    }
  }

  /** Takes about {@code quarters} quarters of the sectors of a page from the page cache. */
  private byte[] someSectors(
      Content disk, int number, Random random, int quarters, boolean wholePages) {
    byte[] now = cached.page(number);
    if (isSame(now, disk.page(number))) {
      return now;
    }
    if (wholePages) {
      return random.nextInt(4) < quarters ? now : disk.page(number);
    }
    byte[] page = disk.page(number).clone();
    for (int sector = 0; sector < PAGE_BYTES; sector += SECTOR_BYTES) {
      if (random.nextInt(4) < quarters) {
        System.arraycopy(now, sector, page, sector, SECTOR_BYTES);
      }
    }
    return page;
  }
}
