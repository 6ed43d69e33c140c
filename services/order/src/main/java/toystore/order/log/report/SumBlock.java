package toystore.order.log.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import toystore.internal.codec.CborReader;
import toystore.internal.codec.CborWriter;
import toystore.internal.message.RevenuePage.Line;

/**
 * The ordered and cancelled units in one block of consecutive orders or journal records, added up
 * by name (usually a product's), price and quarter of an hour. This class also encodes and decodes
 * the stored form of these sums. Not thread-safe.
 */
final class SumBlock implements UnitCounter {
  /**
   * The period by which the sums are grouped. Since 1972, the offset of every time zone is a
   * multiple of 15 minutes, so the periods can be added up to whole days in any time zone.
   */
  private static final long QUARTER_MS = 15 * 60_000;

  private final UnitTally tally = new UnitTally();

  @Override
  public void count(long timeMs, String name, long unitPriceCents, long sold, long cancelled) {
    tally.add(Math.floorDiv(timeMs, QUARTER_MS), name, unitPriceCents, sold, cancelled);
  }

  /** Encodes the sums as a CBOR array, with one element for each {@link Line}. */
  byte[] encode() {
    return CborWriter.bytes(
        out -> out.list(tally.lines(name -> name), (_, line) -> line.write(out)));
  }

  static void decode(byte[] lines, UnitCounter each) {
    try {
      for (Line line : CborReader.read(lines, 0, in -> in.list(Line::read))) {
        each.count(
            line.period() * QUARTER_MS,
            line.name(),
            line.unitPriceCents(),
            line.sold(),
            line.cancelled());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
