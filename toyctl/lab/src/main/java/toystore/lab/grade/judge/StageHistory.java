package toystore.lab.grade.judge;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import toystore.lab.grade.judge.ShopReply.Placed;
import toystore.lab.grade.judge.ShopReply.Refused;
import toystore.lab.grade.judge.ShopRequest.Buy;
import toystore.lab.grade.judge.StageEvent.Call;
import toystore.lab.grade.judge.StageEvent.Expected;
import toystore.lab.grade.judge.StageEvent.Kill;
import toystore.lab.grade.judge.StageEvent.Return;

/**
 * The requests, kills and restarts that the grader has recorded in one test stage so far, sorted by
 * their start times.
 */
public record StageHistory(List<StageEvent> events) {
  /** An acknowledged order, together with the purchase request that placed it. */
  public record Sale(ShopOrder order, Call call) {}

  public StageHistory {
    events = events.stream().sorted(Comparator.comparingLong(StageEvent::begin)).toList();
  }

  public <T extends StageEvent> Stream<T> all(Class<T> kind) {
    return events.stream().filter(kind::isInstance).map(kind::cast);
  }

  /** Returns the acknowledged purchases, except those that the store should have refused. */
  public List<Sale> sales() {
    return all(Call.class)
        .<Sale>mapMulti((call, sales) -> {
          if (call.expected() != Expected.REFUSAL
              && call.request() instanceof Buy(String name, long quantity)
              && call.reply() instanceof Placed(long number)) {
            sales.accept(new Sale(new ShopOrder(number, name, quantity), call));
          }
        })
        .toList();
  }

  public List<Call> purchases() {
    return all(Call.class).filter(call -> call.request() instanceof Buy).toList();
  }

  public List<Call> purchasesOf(String product) {
    return purchases().stream()
        .filter(call -> call.request() instanceof Buy buy && buy.name().equals(product))
        .toList();
  }

  /**
   * Returns whether the outcome of a purchase is unknown. The outcome is unknown if the purchase
   * got no readable answer. It is also unknown if the purchase got an error in one of these cases:
   *
   * <ul>
   *   <li>The status was 502 to 504.
   *   <li>The purchase only probed a store that may not have been ready.
   *   <li>A node had been killed before the error arrived.
   * </ul>
   *
   * <p>These cases do not apply to an invalid purchase that the store had to refuse. An error for
   * that purchase always means that it had no effect.
   */
  public boolean isUnknown(Call purchase) {
    return switch (purchase.reply()) {
      case Placed _ -> false;
      case Refused(boolean unsure) ->
          purchase.expected() != Expected.REFUSAL
              && (unsure
                  || purchase.expected() == Expected.ANYTHING
                  || lastKill(purchase.end()).isPresent());
      default -> true;
    };
  }

  /**
   * Returns the failed requests, including those that were allowed to fail. Requests that had to be
   * refused, and those that only probed the store, are left out.
   */
  public List<Call> failures() {
    return all(Call.class)
        .filter(call -> call.expected() == Expected.SUCCESS || call.expected() == Expected.TRUTH)
        .filter(call -> !call.reply().succeeded())
        .toList();
  }

  Optional<Kill> lastKill(long before) {
    return all(Kill.class).filter(kill -> kill.begin() <= before).reduce((_, later) -> later);
  }

  /**
   * Returns a suffix such as " after order-1 was killed" for the last kill up to the given time, or
   * an empty string if there was no kill.
   */
  String afterKill(long time) {
    return lastKill(time).map(kill -> " after " + kill.node() + " was killed").orElse("");
  }

  /**
   * Returns the events to list as evidence for a finding. These are the events in {@code shown},
   * and the last kill up to {@code time}. If the killed node was restarted by that time, the
   * restart is included too.
   */
  Stream<StageEvent> withKill(long time, Stream<? extends StageEvent> shown) {
    long since = lastKill(time).map(Kill::begin).orElse(Long.MAX_VALUE);
    return Stream.concat(
        shown,
        events.stream()
            .filter(e -> !(e instanceof Call) && e.begin() >= since && e.begin() <= time));
  }

  /**
   * Returns the time at which the killed node was running again, or {@link Long#MAX_VALUE} if it
   * has not been restarted.
   */
  public long returnAfter(Kill kill) {
    return all(Return.class)
        .filter(back -> back.node().equals(kill.node()) && back.begin() > kill.begin())
        .mapToLong(Return::begin)
        .findFirst()
        .orElse(Long.MAX_VALUE);
  }

  /**
   * Returns the successful requests that ended in the same phase as the given call. Each kill and
   * each restart begins a new phase.
   */
  Stream<Call> successesInSamePhase(Call call) {
    List<StageEvent> killsAndRestarts = events.stream().filter(e -> !(e instanceof Call)).toList();
    return all(Call.class)
        .filter(other -> other.reply().succeeded())
        .filter(o ->
            killsAndRestarts.stream()
                .allMatch(e -> (e.begin() <= o.end()) == (e.begin() <= call.end())));
  }

  /**
   * Returns the likely cause why the store's leader, at the given time, lacks the order that an
   * earlier purchase placed.
   */
  UsualCause whyForgotten(Call sale, long time) {
    Kill kill = lastKill(time).orElse(null);
    if (kill != null && (kill.isOfAll() || time < returnAfter(kill))) {
      UsualCause cause = kill.isOfAll() ? UsualCause.NOT_ON_DISK : UsualCause.NOT_COPIED;
      return sale.begin() < kill.begin() ? cause : UsualCause.UNKNOWN;
    }
    return kill != null && wasDown(kill, sale) ? UsualCause.NO_CATCH_UP : UsualCause.UNKNOWN;
  }

  /**
   * Returns the likely cause why a replica lacks the order that a purchase placed. The first case
   * that applies decides:
   *
   * <ol>
   *   <li>The replica was down when the purchase began. It has then failed to catch up.
   *   <li>Any node was killed during the purchase, or this replica was killed afterwards. The cause
   *       is then unknown, because the replica may either have lost the order or never have
   *       received it.
   *   <li>No kill interfered. The order was then never copied to the replica.
   * </ol>
   */
  UsualCause whyMissing(Call sale, String replica) {
    List<Kill> own = all(Kill.class).filter(kill -> kill.node().equals(replica)).toList();
    if (own.stream().anyMatch(kill -> wasDown(kill, sale))) {
      return UsualCause.NO_CATCH_UP;
    }
    boolean disturbed =
        lastKill(sale.end()).filter(kill -> kill.begin() > sale.begin()).isPresent()
            || own.stream().anyMatch(kill -> kill.begin() > sale.begin());
    return disturbed ? UsualCause.UNKNOWN : UsualCause.NEVER_COPIED;
  }

  private boolean wasDown(Kill kill, Call sale) {
    return kill.begin() < sale.begin() && sale.begin() < returnAfter(kill);
  }
}
