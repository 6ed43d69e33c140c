package toystore.order.log.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import toystore.internal.message.RevenuePage.Line;

/**
 * Adds up ordered and cancelled units that have the same period, name and price. Each such sum is
 * one line of a report. Not thread-safe.
 */
public final class UnitTally {
  /** The units of a product at one price in one period. */
  private static final class Units {
    final long period;
    final String name;
    final long unitPriceCents;
    long sold;
    long cancelled;

    private Units(long period, String name, long unitPriceCents) {
      this.period = period;
      this.name = name;
      this.unitPriceCents = unitPriceCents;
    }
  }

  /**
   * The limit for the sums of one line. Once a sum exceeds it, further units go into a new line, so
   * that no sum can overflow. Sums can be huge, because some callers count cents as units.
   *
   * <p>The limit is checked before each addition, so it must leave room in a long for the largest
   * value that a caller can add. That is the total of the largest basket, or a sum that an earlier
   * tally has stored.
   */
  private static final long MAX_UNITS = 1L << 61;

  private final List<Units> lines = new ArrayList<>();

  /**
   * The newest line for each name. Units are only added to that line; a different period or price
   * begins a new line.
   */
  private final Map<String, Units> newest = new HashMap<>();

  public void add(long period, String name, long unitPriceCents, long sold, long cancelled) {
    Units units = newest.get(name);
    if (units == null
        || units.period != period
        || units.unitPriceCents != unitPriceCents
        || Math.max(Math.abs(units.sold), Math.abs(units.cancelled)) > MAX_UNITS) {
      units = new Units(period, name, unitPriceCents);
      newest.put(name, units);
      lines.add(units);
    }
    units.sold += sold;
    units.cancelled += cancelled;
  }

  public int size() {
    return lines.size();
  }

  /** Returns the sums as lines, with each name mapped by {@code naming}. */
  public List<Line> lines(UnaryOperator<String> naming) {
    return lines.stream()
        .map(u -> new Line(u.period, naming.apply(u.name), u.unitPriceCents, u.sold, u.cancelled))
        .toList();
  }
}
