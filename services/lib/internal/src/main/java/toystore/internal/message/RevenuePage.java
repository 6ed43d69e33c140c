package toystore.internal.message;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborReader;
import toystore.internal.codec.CborRecord;
import toystore.internal.codec.CborValue;
import toystore.internal.codec.CborWriter;
import toystore.protocol.api.SalesQuery;

/**
 * One page of a sales report: the units that were ordered and cancelled between two cursors in the
 * order log, as far as they match a {@link SalesQuery}. A front end adds up the pages.
 *
 * @param begins whether the page starts from the beginning, and not from the requested cursor. This
 *     happens for the first page, if a restore has made the cursor invalid, and if the orders at
 *     the cursor are archived
 * @param place the cursor at which the next page begins. It contains running hashes, so equal
 *     cursors mean equal orders and records up to that position
 * @param last whether this is the last page. Its cursor then describes a state of the store that is
 *     not older than the request
 * @param firstDay null unless the requested days include archived orders. It is then the first day
 *     without archived orders, and the page has no lines
 */
public record RevenuePage(
    boolean begins, List<Line> lines, String place, boolean last, @Nullable String firstDay)
    implements CborRecord.Lenient {
  /**
   * The error message for a report whose days include archived orders. The caller appends the first
   * day that is available.
   */
  public static final String ARCHIVED =
      "this range reaches into archived orders; the first day that can be had is ";

  /**
   * The ordered and the cancelled units of one product at one price in one period. This record has
   * its own encoding methods for speed, because a report can have a million lines. Replicas also
   * store their sums as such lines, so the encoding must never change.
   *
   * @param period in a page, days since 1970-01-01; in stored sums, quarters of an hour
   */
  public record Line(long period, String name, long unitPriceCents, long sold, long cancelled)
      implements CborValue {
    private static final int FIELDS = 5;

    @Override
    public void write(CborWriter out) {
      out.array(FIELDS)
          .number(period)
          .text(name)
          .number(unitPriceCents)
          .number(sold)
          .number(cancelled);
    }

    public static Line read(CborReader in) throws IOException {
      return in.array(
          FIELDS,
          fields -> new Line(in.number(), in.text(), in.number(), in.number(), in.number()));
    }
  }

  public RevenuePage {
    lines = List.copyOf(lines);
  }
}
