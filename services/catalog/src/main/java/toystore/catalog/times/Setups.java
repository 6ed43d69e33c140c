package toystore.catalog.times;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.internal.stored.catalog.SetupChange;
import toystore.protocol.api.CallOffState;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.SaleState;

/**
 * Computes the new {@link SaleSetup} of a product or pool after a requested change, or after a sale
 * time has passed. A sale setup has the pools, sale times, queue and description.
 */
public final class Setups {

  /**
   * The setup of a pool that the journal refers to but that the catalog did not have, for example
   * after a restore. The pool is closed. A seller opens it by setting {@code closes_at} to {@code
   * none}.
   */
  public static final SaleSetup UNKNOWN_POOL = withState(newPool(false), true, true, null);

  private Setups() {}

  /**
   * Returns the setup of a new pool.
   *
   * @param yieldsToEvenings concerns tickets that use both this pool and an evening. If true, this
   *     pool by default does not admit them at its own entrance. The seller can override this with
   *     the pool's field {@code door}; see {@link SaleSetup}
   */
  public static SaleSetup newPool(boolean yieldsToEvenings) {
    return new SaleSetup(
        true, List.of(), null, null, true, false, false, 0, 0, null, null, null, yieldsToEvenings);
  }

  /**
   * Returns the setup of one of a new store's initial products or pools. Clients must see version 1
   * for every such product. The version that they see is the sum of the product's own version, the
   * versions of its pools, and an offset. Every imported row has version 1, so the product gets an
   * offset of -1 for each of its pools.
   */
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
   * Returns the setup with the times, the queue, the pace and the description that a change sets.
   * If the change sets a new opening or closing time, {@code wallMs} decides whether that time has
   * already passed. If it only repeats the stored time, the sale keeps its state. So such a request
   * cannot undo an opening or a close, even if the wall clock was set back.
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
   * Returns the change with the default closing time of an evening added, if it needs one ({@link
   * SetupChange#withDefaultClose}). A pool that a call-off or a restore has closed gets no default,
   * because a new closing time would open the pool again.
   */
  public static SetupChange withDefaultClose(SaleSetup setup, SetupChange change) {
    return setup.calledOff() != null || (setup.closed() && setup.closesAtMs() == null)
        ? change
        : change.withDefaultClose(setup.described().startsAtMs(), setup.closesAtMs());
  }

  /**
   * Returns the setup of a pool after a call-off has closed it. A pool that is not closed yet gets
   * {@code wallMs} as its closing time. If its opening time is not earlier than that, the opening
   * time is removed, because a sale must open before it closes.
   *
   * @param state the progress of the call-off, or null to leave the pool closed without marking it
   *     as called off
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

  /**
   * Returns the time of the next opening or close that is still to happen, or null if there is
   * none.
   */
  static @Nullable Long dueMs(SaleSetup setup) {
    return !setup.opened() ? setup.opensAtMs() : setup.closed() ? null : setup.closesAtMs();
  }

  /**
   * Returns the setup after the wall clock has reached this time. An opening or a close that has
   * already happened is never undone, even for an earlier time.
   */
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
