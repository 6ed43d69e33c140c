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
 * What was sold and cancelled between two places of the order log, as far as a {@link SalesQuery}
 * covers it. A front end adds up such pages.
 *
 * @param begins whether the page begins at the start, and not at the requested place. A restore may
 *     have lost that place, or its orders may be archived
 * @param place where the next page begins. Equal places have equal histories
 * @param last whether the place is a state of the store that is not older than the request
 * @param firstDay if the range reaches into archived orders: the first day that does not. The page
 *     then has no content
 */
public record RevenuePage(
    boolean begins, List<Line> lines, String place, boolean last, @Nullable String firstDay)
    implements CborRecord.Lenient {
  /** The refusal of a range, which the first day completes. */
  public static final String ARCHIVED =
      "this range reaches into archived orders; the first day that can be had is ";

  /**
   * Units of a product at one price. It encodes itself, because a report can have a million lines.
   *
   * @param period in a page, days since 1970-01-01; in stored sums, quarters of an hour. So this
   *     encoding must never change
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
