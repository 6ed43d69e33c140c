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
 * One page of a sales report. The order replica reads the orders and the journal from one cursor to
 * the next, and sums the ordered and cancelled units that match a {@link SalesQuery}. A front end
 * adds up the pages.
 *
 * @param begins true if the page starts at the beginning of the report, and not at the requested
 *     cursor. This is so for the first page. It also happens if a restore has made the cursor
 *     invalid, or if the orders at the cursor are archived
 * @param place the cursor at which the next page begins. A cursor contains running hashes, so two
 *     cursors are equal only if all orders and records before them are equal
 * @param last whether this is the last page. If so, the pages cover at least all changes that the
 *     store had made when the request arrived
 * @param firstDay normally null. If the requested days include archived orders, the page has no
 *     lines, and this field is the first day that has no archived orders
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
   * store their precomputed sales totals as such lines, so the encoding must never change.
   *
   * @param period the number of the period, counted from 1970-01-01. A period is a day in a page of
   *     a report, and a quarter of an hour in the stored totals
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
