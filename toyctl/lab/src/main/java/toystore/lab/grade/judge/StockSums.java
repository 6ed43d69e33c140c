package toystore.lab.grade.judge;

import static toystore.lab.grade.judge.GradeFinding.firstOf;
import static toystore.lab.grade.judge.UsualCause.RACE;
import static toystore.lab.grade.judge.UsualCause.REPEATED;
import static toystore.lab.grade.judge.UsualCause.STALE_CACHE;
import static toystore.lab.grade.judge.UsualCause.UNCHECKED_INPUT;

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
 * Compares each product's stock with its first stock and its purchases. A purchase with an unknown
 * outcome may count or not, so the right stock is a range.
 */
record StockSums(StageHistory history) {
  /** The most purchases that a finding shows. */
  private static final int SHOWN = 4;

  /** A process lives on for a moment after its kill has begun. */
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
    reads.forEach(
        (product, own) ->
            own.stream()
                .filter(read -> read.reply().succeeded())
                .findFirst()
                .ifPresent(
                    first ->
                        oversale(product, first)
                            .ifPresentOrElse(
                                oversales, () -> wrongSum(product, first, own).ifPresent(sums))));
    return Stream.concat(firstOf(oversales.build()), firstOf(sums.build()));
  }

  private Optional<GradeFinding> wrongSum(String product, Call first, List<Call> reads) {
    // Where errors are allowed, the grader waits for the right stock, so only the last read counts.
    Call last = reads.getLast();
    return reads.stream()
        .filter(
            read ->
                read.expected() == Expected.SUCCESS
                    ? read.reply().succeeded()
                    : read.expected() == Expected.TRUTH && read.equals(last))
        .flatMap(read -> check(product, first, read).stream())
        .findFirst();
  }

  private Optional<GradeFinding> check(String product, Call first, Call read) {
    List<Call> before =
        history.purchasesOf(product).stream().filter(call -> call.begin() < read.begin()).toList();
    List<Call> sold = before.stream().filter(call -> call.reply().succeeded()).toList();
    long most = stock(first) - units(sold);
    long unknown = units(before.stream().filter(history::isUnknown).toList());
    // A product that may have sold out may have refilled itself. A purchase that had to be refused,
    // and was not, has its own finding.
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
    if (read.expected() == Expected.SUCCESS && !before.isEmpty()) {
      boolean refused =
          stock(read) != stock(first)
              && before.stream().anyMatch(call -> call.expected() == Expected.REFUSAL);
      return Optional.of(
          GradeFinding.of(
              sentence + (refused ? " after a refused purchase." : " right after a sale."),
              refused ? UNCHECKED_INPUT : STALE_CACHE,
              Stream.concat(Stream.of(first, read), before.reversed().stream().limit(SHOWN))));
    }
    return Optional.of(
        GradeFinding.of(
                sentence + ".",
                history.cause(read.end(), RACE, stock(read) < most ? REPEATED : STALE_CACHE),
                history.withKill(
                    read.end(), Stream.concat(Stream.of(first, read), suspects(before, read))))
            .with(
                "units acknowledged: %d, units with an unknown outcome: %d"
                    .formatted(units(sold), unknown)));
  }

  /** The purchases that were under way at the last kill, or else at the same time as another. */
  private Stream<Call> suspects(List<Call> purchases, Call read) {
    Optional<Kill> kill = history.lastKill(read.end());
    return purchases.stream()
        .filter(
            call ->
                kill.isPresent()
                    ? call.end() > kill.get().begin()
                        && call.begin() < kill.get().begin() + KILL_NANOS
                    : purchases.stream().anyMatch(other -> overlap(call, other)))
        .limit(SHOWN);
  }

  private static boolean overlap(Call one, Call other) {
    return !one.equals(other) && one.begin() < other.end() && other.begin() < one.end();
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
            RACE,
            Stream.concat(Stream.of(first), sold.reversed().stream().limit(SHOWN))));
  }

  private static long stock(Call read) {
    return ((InStock) read.reply()).quantity();
  }

  private static long units(List<Call> purchases) {
    return purchases.stream().mapToLong(call -> ((Buy) call.request()).quantity()).sum();
  }
}
