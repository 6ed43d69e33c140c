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

/** All that has happened in a stage so far, in the order in which it began. */
public record StageHistory(List<StageEvent> events) {
  /** An order, and the purchase whose answer promised it. */
  public record Sale(ShopOrder order, Call call) {}

  public StageHistory {
    events = events.stream().sorted(Comparator.comparingLong(StageEvent::begin)).toList();
  }

  public <T extends StageEvent> Stream<T> all(Class<T> kind) {
    return events.stream().filter(kind::isInstance).map(kind::cast);
  }

  /** The acknowledged purchases, except those that the store should have refused. */
  public List<Sale> sales() {
    return all(Call.class)
        .<Sale>mapMulti(
            (call, sales) -> {
              if (call.expected() != Expected.REFUSAL
                  && call.request() instanceof Buy(String name, long quantity)
                  && call.reply() instanceof Placed(long number)) {
                sales.accept(new Sale(new ShopOrder(number, name, quantity), call));
              }
            })
        .toList();
  }

  public List<Call> purchasesOf(String product) {
    return all(Call.class)
        .filter(call -> call.request() instanceof Buy buy && buy.name().equals(product))
        .toList();
  }

  /** Whether a purchase may or may not have happened. Only an error of a calm store is a "no". */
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

  /** The requests of clients that should have succeeded, and did not. */
  public List<Call> failures() {
    return all(Call.class)
        .filter(call -> call.expected() == Expected.SUCCESS || call.expected() == Expected.TRUTH)
        .filter(call -> !call.reply().succeeded())
        .toList();
  }

  Optional<Kill> lastKill(long before) {
    return all(Kill.class).filter(kill -> kill.begin() <= before).reduce((_, later) -> later);
  }

  /** The end of a sentence that names the last kill before a time, or nothing. */
  String afterKill(long time) {
    return lastKill(time).map(kill -> " after " + kill.node() + " was killed").orElse("");
  }

  /** These events, with the last kill before the last of them and that node's return. */
  Stream<StageEvent> withKill(long time, Stream<? extends StageEvent> shown) {
    long since = lastKill(time).map(Kill::begin).orElse(Long.MAX_VALUE);
    return Stream.concat(
        shown,
        events.stream()
            .filter(e -> !(e instanceof Call) && e.begin() >= since && e.begin() <= time));
  }

  /** The cause that fits a time: before any kill, after the kill of one node, or of all. */
  UsualCause cause(long time, UsualCause calm, UsualCause afterKill) {
    return lastKill(time)
        .map(kill -> kill.node().equals(Kill.EVERY_NODE) ? UsualCause.NOT_ON_DISK : afterKill)
        .orElse(calm);
  }
}
