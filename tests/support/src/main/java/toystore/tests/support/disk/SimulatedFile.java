package toystore.tests.support.disk;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Random;

/**
 * A file on a {@link SimulatedDisk}. It has two contents: the cached content, which processes read
 * and write, and the durable content, which survives a power loss.
 *
 * <p>The byte array of a page is never changed after its creation, so several versions of a file
 * can share it.
 */
final class SimulatedFile {
  static final int PAGE_BYTES = 4096;
  private static final int SECTOR_BYTES = 512;
  private static final byte[] ZEROS = new byte[PAGE_BYTES];

  /** One version of the content of a file. */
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

  /**
   * Returns whether both pages are the same object. This test is faster than comparing their
   * content.
   */
  @SuppressWarnings("ReferenceEquality")
  private static boolean isSame(byte[] page, byte[] other) {
    return page == other;
  }

  int length() {
    return cached.length;
  }

  /**
   * Fills an array with the cached bytes that begin at {@code position}.
   *
   * @param into an array that contains only zeros, because this method does not copy pages of zeros
   */
  void read(int position, byte[] into) {
    int done = 0;
    while (done < into.length) {
      int at = position + done;
      int chunkLength = Math.min(into.length - done, PAGE_BYTES - at % PAGE_BYTES);
      byte[] page = cached.page(at / PAGE_BYTES);
      if (!isSame(page, ZEROS)) {
        System.arraycopy(page, at % PAGE_BYTES, into, done, chunkLength);
      }
      done += chunkLength;
    }
  }

  void write(int position, byte[] from) {
    int done = 0;
    while (done < from.length) {
      int at = position + done;
      int number = at / PAGE_BYTES;
      int chunkLength = Math.min(from.length - done, PAGE_BYTES - at % PAGE_BYTES);
      byte[] page = cached.page(number);
      // Skips the copy if a whole page is overwritten with the content that it already has. This is
      // common, because most whole-page writes put zeros into a page that contains only zeros.
      if (!Arrays.equals(page, 0, chunkLength, from, done, done + chunkLength)
          || chunkLength < PAGE_BYTES) {
        page = page.clone();
        System.arraycopy(from, done, page, at % PAGE_BYTES, chunkLength);
        cached.setPage(number, page);
      }
      dirty.set(number);
      done += chunkLength;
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
   * Returns a new file with the content that this file could have after a power loss. Each unsynced
   * sector randomly has its old or its new content.
   *
   * @param wholePages whether the disk keeps or loses all sectors of a page together
   */
  SimulatedFile afterPowerLoss(Random random, boolean wholePages) {
    Content left = durable.copy();
    writeSome(left, random, wholePages);
    return new SimulatedFile(left.copy(), left);
  }

  /**
   * Makes some random dirty sectors durable, as the kernel's background writeback can at any time.
   */
  void writeBackSome(Random random) {
    writeSome(durable, random, false);
  }

  private void writeSome(Content disk, Random random, boolean wholePages) {
    int writtenQuarters = random.nextInt(5);
    dirty.stream()
        .forEach(page ->
            disk.setPage(page, someSectors(disk, page, random, writtenQuarters, wholePages)));
    if (cached.length >= disk.length) {
      disk.length += random.nextInt(cached.length - disk.length + 1);
    } else if (random.nextBoolean()) {
      disk.truncate(cached.length);
    }
  }

  /**
   * Returns the content of a page after an incomplete write to the disk. Each sector has its new,
   * cached content with the probability {@code quarters / 4}, and otherwise its old content from
   * {@code disk}. If {@code wholePages} is true, one random choice applies to all sectors.
   */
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
