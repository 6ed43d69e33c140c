package toystore.lab.grade.judge;

import static toystore.lab.grade.judge.GradeFinding.firstOf;
import static toystore.lab.grade.judge.UsualCause.NOT_ON_DISK;
import static toystore.lab.grade.judge.UsualCause.RACE;
import static toystore.lab.grade.judge.UsualCause.REPEATED;
import static toystore.lab.grade.judge.UsualCause.STALE_CACHE;
import static toystore.lab.grade.judge.UsualCause.UNCHECKED_INPUT;
import static toystore.lab.grade.judge.UsualCause.UNKNOWN;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import toystore.lab.grade.judge.ShopReply.InStock;
import toystore.lab.grade.judge.ShopRequest.Buy;
import toystore.lab.grade.judge.ShopRequest.ReadProduct;
import toystore.lab.grade.judge.StageEvent.Call;
import toystore.lab.grade.judge.StageEvent.Expected;
import toystore.lab.grade.judge.StageEvent.Kill;

/**
 * Checks that the stock which a graded store reports for each product equals the initial stock
 * minus the purchased units. A purchase with an unknown outcome may or may not have reduced the
 * stock, so a range of values can be correct.
 */
record StockSums(StageHistory history) {
  /** The largest number of purchases that a finding lists as evidence. */
  private static final int SHOWN = 4;

  /**
   * How long a process is assumed to keep running after the grader has begun to kill it (30 ms).
   */
  private static final long KILL_NANOS = 30_000_000;

  Stream<GradeFinding> findings() {
    Map<String, List<Call>> reads =
        history
            .all(Call.class)
            .filter(call -> call.request() instanceof ReadProduct)
            .collect(
                Collectors.groupingBy(
                    call -> ((ReadProduct) call.request()).name(),
                    LinkedHashMap::new,
                    Collectors.toList()));
    Stream.Builder<GradeFinding> oversales = Stream.builder();
    Stream.Builder<GradeFinding> sums = Stream.builder();
    reads.forEach((product, own) ->
        own.stream()
            .filter(read -> read.reply().succeeded())
            .findFirst()
            .ifPresent(first ->
                oversale(product, first)
                    .ifPresentOrElse(
                        oversales, () -> wrongSum(product, first, own).ifPresent(sums))));
    return Stream.concat(firstOf(oversales.build()), firstOf(sums.build()));
  }

  private Optional<GradeFinding> wrongSum(String product, Call first, List<Call> reads) {
    // Check every successful read that was required to succeed. A read with the expectation TRUTH
    // is allowed to fail, and the grader repeats it until the stock is right. So check a TRUTH read
    // only if it is the last read of the product.
    Call last = reads.getLast();
    return reads.stream()
        .filter(read ->
            read.expected() == Expected.SUCCESS
                ? read.reply().succeeded()
                : read.expected() == Expected.TRUTH && read.equals(last))
        .flatMap(read -> check(product, first, read, reads).stream())
        .findFirst();
  }

  private Optional<GradeFinding> check(String product, Call first, Call read, List<Call> reads) {
    List<Call> before =
        history.purchasesOf(product).stream().filter(call -> call.begin() < read.begin()).toList();
    List<Call> sold = before.stream().filter(call -> call.reply().succeeded()).toList();
    long most = stock(first) - units(sold);
    long unknown = units(before.stream().filter(history::isUnknown).toList());
    // Skip the check in two cases. If the product may have sold out, the store may have restocked
    // it. And if the store did not refuse a purchase that it had to refuse, a separate finding
    // already reports that.
    if (most - unknown <= 0
        || before.stream()
            .filter(call -> call.expected() == Expected.REFUSAL)
            .anyMatch(call -> !(call.reply() instanceof ShopReply.Refused))) {
      return Optional.empty();
    }
    if (!read.reply().succeeded()) {
      return Optional.of(new StageChecker(history).failed(read));
    }
    if (stock(read) >= most - unknown && stock(read) <= most) {
      return Optional.empty();
    }
    String sentence =
        "The stock of %s is %d%s, and should be %s"
            .formatted(
                product,
                stock(read),
                history.afterKill(read.end()),
                unknown == 0 ? most : "from " + (most - unknown) + " to " + most);
    UsualCause cause = cause(read, stock(read) > most, reads, before);
    if (read.expected() == Expected.SUCCESS && !before.isEmpty()) {
      boolean refused =
          stock(read) != stock(first)
              && before.stream().anyMatch(call -> call.expected() == Expected.REFUSAL);
      return Optional.of(
          GradeFinding.of(
              sentence + (refused ? " after a refused purchase." : " right after a sale."),
              refused ? UNCHECKED_INPUT : cause,
              Stream.concat(Stream.of(first, read), before.reversed().stream().limit(SHOWN))));
    }
    return Optional.of(
        GradeFinding.of(
                sentence + ".",
                cause,
                history.withKill(
                    read.end(), Stream.concat(Stream.of(first, read), suspects(before, read))))
            .with(
                "units acknowledged: %d, units with an unknown outcome: %d"
                    .formatted(units(sold), unknown)));
  }

  /**
   * Returns the likely cause of a wrong stock. A stale cache is blamed only if the stock is too
   * high, and the store had already returned the same value before one of the purchases. A restart
   * of all nodes empties the cache, so values that the store returned before that restart are
   * ignored.
   */
  private UsualCause cause(Call read, boolean tooHigh, List<Call> reads, List<Call> purchases) {
    Optional<Kill> kill = history.lastKill(read.end());
    boolean suspected = suspects(purchases, read).findAny().isPresent();
    if (!tooHigh) {
      return kill.isPresent() && suspected ? REPEATED : UNKNOWN;
    }
    Optional<Kill> restart = kill.filter(Kill::isOfAll);
    if (reads.stream()
        .filter(old -> old.begin() >= restart.map(Kill::begin).orElse(0L))
        .filter(old -> old.reply().equals(read.reply()))
        .anyMatch(old -> purchases.stream().anyMatch(buy -> buy.begin() >= old.end()))) {
      return STALE_CACHE;
    }
    return restart.isPresent() ? NOT_ON_DISK : kill.isEmpty() && suspected ? RACE : UNKNOWN;
  }

  /**
   * Returns a few purchases that may have caused a wrong stock. After a kill, these are the
   * purchases that were in flight at the last kill. Otherwise they are the purchases that
   * overlapped with another purchase.
   */
  private Stream<Call> suspects(List<Call> purchases, Call read) {
    Optional<Kill> kill = history.lastKill(read.end());
    return purchases.stream()
        .filter(call ->
            kill.isPresent()
                ? call.end() > kill.get().begin() && call.begin() < kill.get().begin() + KILL_NANOS
                : purchases.stream().anyMatch(call::overlaps))
        .limit(SHOWN);
  }

  private Optional<GradeFinding> oversale(String product, Call first) {
    List<Call> sold =
        history.purchasesOf(product).stream()
            .filter(call -> call.expected() != Expected.REFUSAL && call.reply().succeeded())
            .toList();
    if (units(sold) <= stock(first)) {
      return Optional.empty();
    }
    return Optional.of(
        GradeFinding.of(
            "The store had %d %s, and sold %d.".formatted(stock(first), product, units(sold)),
            sold.stream().anyMatch(call -> sold.stream().anyMatch(call::overlaps)) ? RACE : UNKNOWN,
            Stream.concat(Stream.of(first), sold.reversed().stream().limit(SHOWN))));
  }

  private static long stock(Call read) {
    return ((InStock) read.reply()).quantity();
  }

  private static long units(List<Call> purchases) {
    return purchases.stream().mapToLong(call -> ((Buy) call.request()).quantity()).sum();
  }
}
