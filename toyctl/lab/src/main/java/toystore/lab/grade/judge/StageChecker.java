package toystore.lab.grade.judge;

import static toystore.lab.grade.judge.GradeFinding.firstOf;
import static toystore.lab.grade.judge.UsualCause.HANGS;
import static toystore.lab.grade.judge.UsualCause.NO_FAILOVER;
import static toystore.lab.grade.judge.UsualCause.OTHER_FORM;
import static toystore.lab.grade.judge.UsualCause.RACE;
import static toystore.lab.grade.judge.UsualCause.UNCHECKED_INPUT;
import static toystore.lab.grade.judge.UsualCause.UNKNOWN;
import static toystore.lab.grade.judge.UsualCause.WRONG_ANSWER;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import toystore.lab.grade.judge.ShopReply.Found;
import toystore.lab.grade.judge.ShopReply.InStock;
import toystore.lab.grade.judge.ShopReply.Refused;
import toystore.lab.grade.judge.ShopReply.Unreadable;
import toystore.lab.grade.judge.ShopRequest.Buy;
import toystore.lab.grade.judge.ShopRequest.ReadOrder;
import toystore.lab.grade.judge.ShopRequest.ReadProduct;
import toystore.lab.grade.judge.StageEvent.Call;
import toystore.lab.grade.judge.StageEvent.Expected;
import toystore.lab.grade.judge.StageEvent.Kill;
import toystore.lab.grade.judge.StageHistory.Sale;

/**
 * Checks the recorded requests of one grading stage for faults that clients can observe. The same
 * rules apply to all stages. The stages differ only in the requests that they send, and in the
 * {@linkplain Expected expected outcome} of each request.
 */
public record StageChecker(StageHistory history) {
  public List<GradeFinding> findings() {
    return Stream.of(
            calls(Expected.REFUSAL).flatMap(call -> notRefused(call).stream()),
            firstOf(notServed()),
            firstOf(lostOrders()),
            firstOf(repeatedNumbers()),
            new StockSums(history).findings())
        .flatMap(Function.identity())
        .toList();
  }

  /**
   * Returns a finding if the answer to a product query lacks the name or the price, or has the
   * wrong name. The other checks use only the quantity.
   */
  public static Optional<GradeFinding> wrongProduct(Call read) {
    if (!(read.request() instanceof ReadProduct(String name)
        && read.reply() instanceof InStock stock)) {
      return Optional.empty();
    }
    String shown = stock.name();
    if (shown != null && stock.priced() && shown.strip().equalsIgnoreCase(name)) {
      return Optional.empty();
    }
    String problem =
        shown == null || !stock.priced()
            ? new Unreadable(shown == null ? "name" : "price").failure()
            : "was answered with " + shown;
    return Optional.of(
        GradeFinding.of(
            read.request().inWords() + " " + problem + ".",
            shown == null || !stock.priced() ? OTHER_FORM : WRONG_ANSWER,
            Stream.of(read)));
  }

  /** Returns the finding for a request that should have succeeded but failed. */
  public GradeFinding failed(Call call) {
    String subject = call.request().inWords();
    if (call.reply().timedOut() && hasWorked(call)) {
      subject =
          "The store has stopped answering: "
              + Character.toLowerCase(subject.charAt(0))
              + subject.substring(1);
    }
    return GradeFinding.of(
        "%s %s%s.".formatted(subject, call.reply().failure(), history.afterKill(call.end())),
        whyFailed(call),
        history.withKill(call.end(), Stream.of(call)));
  }

  /**
   * Returns the likely cause of a failed request.
   *
   * <p>After a timeout, the cause is always a hanging store. An unexpected format of the request or
   * answer is blamed only if no node has been killed and no request of this kind has succeeded. A
   * missing failover is blamed only if a killed node is still down and the store has sold nothing
   * since the kill.
   */
  private UsualCause whyFailed(Call call) {
    if (call.reply().timedOut()) {
      return HANGS;
    }
    Optional<Kill> kill = history.lastKill(call.end());
    if (kill.isEmpty()) {
      return hasWorked(call) ? WRONG_ANSWER : OTHER_FORM;
    }
    boolean isDown = call.end() < history.returnAfter(kill.get());
    return isDown && !hasSoldBefore(call) && !call.reply().succeeded() ? NO_FAILOVER : UNKNOWN;
  }

  private boolean hasSoldBefore(Call call) {
    return history
        .successesInSamePhase(call)
        .anyMatch(other -> other.request() instanceof Buy && other.end() <= call.begin());
  }

  /**
   * Returns the likely cause why a query did not return an acknowledged order. If the query got an
   * error, the store may have lost the order, or may just have been unavailable. This method
   * assumes a loss only if other requests succeeded, with no kill or restart between them and the
   * query. Otherwise it treats the query like any other failed request.
   */
  private UsualCause whyLost(Call sale, Call read) {
    Kill kill = history.lastKill(read.end()).orElse(null);
    if (kill == null || read.reply().timedOut()) {
      return whyFailed(read);
    }
    List<ShopReply> others = history.successesInSamePhase(read).map(Call::reply).toList();
    boolean answers =
        kill.isOfAll()
            ? others.stream().anyMatch(reply -> !(reply instanceof InStock))
            : others.stream().anyMatch(Found.class::isInstance) && hasSoldBefore(read);
    return answers || read.reply().succeeded()
        ? history.whyForgotten(sale, read.end())
        : whyFailed(read);
  }

  /**
   * Returns the likely cause why two sales got the same order number. The cause is unknown if the
   * first two order numbers of this stage are not consecutive. The store may then take its numbers
   * from a clock instead of a counter, and numbers from a clock can repeat without any kill or
   * race.
   */
  private UsualCause whyRepeated(Sale earlier, Sale later) {
    List<Sale> sales = history.sales();
    if (sales.get(1).order().number() != sales.get(0).order().number() + 1) {
      return UNKNOWN;
    }
    Call first = earlier.call();
    Call second = later.call();
    UsualCause forgotten = history.whyForgotten(first, Math.max(first.end(), second.end()));
    if (first.overlaps(second)) {
      return forgotten == UNKNOWN ? RACE : UNKNOWN;
    }
    // A leader that has lost the earlier order would reuse its number. Rule out this cause if a
    // query still returned the earlier order, with no kill or restart between that query and the
    // second purchase.
    boolean shown =
        history
            .successesInSamePhase(second)
            .anyMatch(read -> read.reply() instanceof Found && !contradicts(read, earlier, false));
    return shown ? UNKNOWN : forgotten;
  }

  /** Returns whether any request of the same kind as this call has succeeded in this stage. */
  private boolean hasWorked(Call call) {
    return history
        .all(Call.class)
        .anyMatch(other ->
            call.request().getClass().isInstance(other.request()) && other.reply().succeeded());
  }

  private Stream<Call> calls(Expected expected) {
    return history.all(Call.class).filter(call -> call.expected() == expected);
  }

  private static Optional<GradeFinding> notRefused(Call call) {
    if (call.reply() instanceof Refused) {
      return Optional.empty();
    }
    boolean sold = call.reply().succeeded() && call.request() instanceof Buy;
    ShopReply failure = call.reply() instanceof Unreadable ? new Unreadable("error") : call.reply();
    return Optional.of(
        GradeFinding.of(
            "%s must be refused, and %s."
                .formatted(
                    call.request().inWords(),
                    call.reply().succeeded() ? "succeeded" : failure.failure()),
            sold ? UNCHECKED_INPUT : call.reply().timedOut() ? HANGS : WRONG_ANSWER,
            Stream.of(call)));
  }

  /**
   * Returns a finding for each product query or purchase that had to succeed but failed. Failed
   * order queries are left out, because {@link #lostOrders} reports them.
   */
  private Stream<GradeFinding> notServed() {
    return calls(Expected.SUCCESS)
        .filter(call -> !call.reply().succeeded() && !(call.request() instanceof ReadOrder))
        .map(this::failed);
  }

  private Stream<GradeFinding> lostOrders() {
    Map<ShopRequest, List<Call>> reads =
        history
            .all(Call.class)
            .filter(call -> call.expected() != Expected.ANYTHING)
            .collect(Collectors.groupingBy(Call::request));
    return history.sales().stream()
        .flatMap(sale -> {
          List<Call> own = reads.getOrDefault(new ReadOrder(sale.order().number()), List.of());
          return own.stream()
              .filter(read -> read.begin() >= sale.call().end())
              .filter(read -> contradicts(read, sale, read.equals(own.getLast())))
              .limit(1)
              .map(read -> lost(sale, read));
        });
  }

  /**
   * Returns whether the answer to an order query contradicts an acknowledged sale. An answer with a
   * different order is always a contradiction. An error is a contradiction only if the query had to
   * succeed, or if it was the last attempt. The errors of earlier attempts are ignored, because the
   * grader retries a query that is allowed to fail.
   */
  static boolean contradicts(Call read, Sale sale, boolean isLast) {
    return read.reply() instanceof Found(ShopOrder shown)
        ? !shown.comparable().equals(sale.order().comparable())
        : isLast || read.expected() == Expected.SUCCESS;
  }

  /**
   * Returns the first part of a finding's sentence, which says that an order was acknowledged and
   * what its query returned instead.
   */
  static String loss(Sale sale, Call read) {
    String now =
        !(read.reply() instanceof Found(ShopOrder shown))
            ? "its query " + read.reply().failure()
            : shown.number() == sale.order().number()
                ? "is " + shown.content()
                : "its query shows order " + shown.number();
    return sale.order().inWords() + " was acknowledged, and " + now;
  }

  private GradeFinding lost(Sale sale, Call read) {
    // If two purchases got the same order number, the fault happened at the later purchase and not
    // at the query. So do not attribute it to a kill that came after both purchases.
    List<Sale> owners =
        history.sales().stream()
            .filter(other -> other.order().number() == sale.order().number())
            .filter(other -> other.call().end() <= read.begin())
            .toList();
    boolean shared = owners.size() > 1 && read.reply() instanceof Found;
    long time =
        shared
            ? owners.stream().mapToLong(owner -> owner.call().end()).max().orElseThrow()
            : read.end();
    return GradeFinding.of(
        loss(sale, read) + history.afterKill(time) + ".",
        shared ? whyRepeated(owners.get(0), owners.get(1)) : whyLost(sale.call(), read),
        history.withKill(time, Stream.of(sale.call(), read)));
  }

  private Stream<GradeFinding> repeatedNumbers() {
    Map<Long, List<Sale>> byNumber =
        history.sales().stream()
            .collect(
                Collectors.groupingBy(
                    sale -> sale.order().number(), TreeMap::new, Collectors.toList()));
    return byNumber.values().stream()
        .filter(sales -> sales.size() > 1)
        .map(sales -> repeated(sales.get(0), sales.get(1)));
  }

  private GradeFinding repeated(Sale first, Sale second) {
    long time = Math.max(first.call().end(), second.call().end());
    return GradeFinding.of(
        "The number %d was given to %s and again to %s%s."
            .formatted(
                first.order().number(),
                first.order().quantity() + " " + first.order().name(),
                second.order().quantity() + " " + second.order().name(),
                history.afterKill(time)),
        whyRepeated(first, second),
        history.withKill(time, Stream.of(first.call(), second.call())));
  }
}
