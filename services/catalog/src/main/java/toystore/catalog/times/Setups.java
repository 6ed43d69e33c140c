package toystore.catalog.times;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.internal.stored.catalog.SetupChange;
import toystore.protocol.api.CallOffState;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.SaleState;

/** How a {@link SaleSetup} changes: by a request, and as time passes. */
public final class Setups {

  /** The setup of a pool that only the journal knows. Removing its close opens it. */
  public static final SaleSetup UNKNOWN_POOL = withState(newPool(false), true, true, null);

  private Setups() {}

  /** The setup of a new pool. See {@link SaleSetup} for the parameter. */
  public static SaleSetup newPool(boolean yieldsToEvenings) {
    return new SaleSetup(
        true, List.of(), null, null, true, false, false, 0, 0, null, null, null, yieldsToEvenings);
  }

  /** The setup in a first import, in which the product and each of its pools have version 1. */
  public static SaleSetup first(boolean pool, @Nullable SetupChange given, long wallMs) {
    SaleSetup setup =
        changed(
            pool ? newPool(true) : SaleSetup.NONE,
            requireNonNullElse(given, SetupChange.NONE),
            wallMs);
    List<PoolUse> uses = given == null ? null : given.uses();
    return uses == null || uses.isEmpty() ? setup : withUses(setup, uses, -uses.size());
  }

  /**
   * Sets the times, the queue, the pace and the description that a change gives. Only a new time is
   * compared with the clock, so that a clock which went back undoes nothing when a request repeats
   * the stored time.
   */
  public static SaleSetup changed(SaleSetup setup, SetupChange change, long wallMs) {
    Long opens = time(setup.opensAtMs(), change.opensAtMs());
    Long closes = time(setup.closesAtMs(), change.closesAtMs());
    boolean opened =
        opens == null || (opens.equals(setup.opensAtMs()) ? setup.opened() : opens <= wallMs);
    boolean closed =
        closes == null
            ? setup.closed() && change.closesAtMs() == null
            : closes.equals(setup.closesAtMs()) ? setup.closed() : closes <= wallMs;
    SaleSetup set =
        new SaleSetup(
            setup.pool(),
            setup.uses(),
            opens,
            closes,
            setup.opened(),
            setup.closed(),
            requireNonNullElse(change.queue(), setup.queue()),
            requireNonNullElse(change.pace(), setup.pace()),
            setup.openings(),
            setup.versionOffset(),
            setup.described().after(change.described()),
            setup.calledOff(),
            setup.yieldsToEvenings());
    return withState(set, opened, closed, closed ? setup.calledOff() : null);
  }

  /**
   * See {@link SetupChange#withDefaultClose}. A pool that a call-off or a restore has closed gets
   * no new close, because that would open it.
   */
  public static SetupChange withDefaultClose(SaleSetup setup, SetupChange change) {
    return setup.calledOff() != null || (setup.closed() && setup.closesAtMs() == null)
        ? change
        : change.withDefaultClose(setup.described().startsAtMs(), setup.closesAtMs());
  }

  /**
   * The setup of a pool that a call-off has closed, with this mark. It loses an opening that is not
   * before the close.
   */
  public static SaleSetup calledOff(SaleSetup setup, @Nullable CallOffState state, long wallMs) {
    Long opens = hasPassed(setup.opensAtMs(), wallMs - 1) ? null : SetupChange.NO_TIME;
    SetupChange close =
        setup.closed() ? SetupChange.NONE : new SetupChange(null, opens, wallMs, null, null);
    return withState(changed(setup, close, wallMs), true, true, state);
  }

  private static @Nullable Long time(@Nullable Long stored, @Nullable Long given) {
    if (given == null) {
      return stored;
    }
    return given == SetupChange.NO_TIME ? null : given;
  }

  /** The time at which the clock changes this setup next, or null if it never does. */
  static @Nullable Long dueMs(SaleSetup setup) {
    return !setup.opened() ? setup.opensAtMs() : setup.closed() ? null : setup.closesAtMs();
  }

  /** The setup once the clock has shown this time. It undoes nothing. */
  public static SaleSetup at(SaleSetup setup, long wallMs) {
    return withState(
        setup,
        setup.opened() || hasPassed(setup.opensAtMs(), wallMs),
        setup.closed() || hasPassed(setup.closesAtMs(), wallMs),
        setup.calledOff());
  }

  private static boolean hasPassed(@Nullable Long timeMs, long wallMs) {
    return timeMs != null && timeMs <= wallMs;
  }

  private static SaleSetup withState(
      SaleSetup setup, boolean opened, boolean closed, @Nullable CallOffState calledOff) {
    boolean draws = setup.queue() && setup.state() == SaleState.UPCOMING && opened && !closed;
    return new SaleSetup(
        setup.pool(),
        setup.uses(),
        setup.opensAtMs(),
        setup.closesAtMs(),
        opened,
        closed,
        setup.queue(),
        setup.pace(),
        setup.openings() + (draws ? 1 : 0),
        setup.versionOffset(),
        setup.description(),
        calledOff,
        setup.yieldsToEvenings());
  }

  public static SaleSetup withUses(SaleSetup setup, List<PoolUse> uses, long versionOffset) {
    return new SaleSetup(
        setup.pool(),
        uses,
        setup.opensAtMs(),
        setup.closesAtMs(),
        setup.opened(),
        setup.closed(),
        setup.queue(),
        setup.pace(),
        setup.openings(),
        versionOffset,
        setup.description(),
        setup.calledOff(),
        setup.yieldsToEvenings());
  }
}
