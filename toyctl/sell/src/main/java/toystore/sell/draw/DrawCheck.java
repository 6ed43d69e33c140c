package toystore.sell.draw;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Draw;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.Order;
import toystore.protocol.api.PoolUse;

/**
 * Replays the feed to rebuild the queue of one pool, and checks that the checkouts were served in
 * the right order.
 *
 * <p>When a pool opens, a random <em>draw</em> orders the checkouts that are waiting for it. Later
 * checkouts queue behind them. A buyer <em>overtakes</em> a waiting checkout by getting units
 * although that checkout is further ahead. This is allowed if the overtaken basket does not fit
 * into the free stock.
 *
 * <p>The feed does not contain the stock, so the check cannot always tell whether an overtaken
 * basket would have fitted. It reports a violation only if the overtaken basket needs no more of
 * any product, and thus of any pool, than the served basket. The overtaken basket would then
 * certainly have fitted too.
 *
 * <p>Overtaking is also allowed if the overtaken checkout expired within the next 30 s. The store
 * may already have decided to expire that checkout, and records the expiry a little later.
 *
 * <p>When a seller switches a queue off, the store expires all waiting checkouts in many batches,
 * and serves new buyers meanwhile. This can take longer than 30 s. If a checkout was overtaken
 * while the store may have been emptying the queue in this way, the verdict is {@code UNKNOWN}.
 */
public final class DrawCheck {
  private static final int MOST_LISTED = 10;

  /**
   * The longest delay that the check assumes between the store's decision to expire a waiting
   * checkout and the expiry event in the feed. The store may decide this, for example, because the
   * basket exceeds the customer's limit. From then on it skips the checkout, but it records the
   * expiry only afterwards. So overtaking a checkout within this time before its expiry is no
   * violation.
   */
  private static final Duration EXPIRY_DELAY = Duration.ofSeconds(30);

  /**
   * How far the timestamp of a draw may lie before the pool's opening time. The two can differ,
   * because the catalog's clock opens the pool, whereas the order leader's clock dates the draw.
   */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(5);

  /** The result of the check. */
  public enum Verdict {
    /** There was a draw, no checkout was ahead of the drawn ones, and no violation was found. */
    FOLLOWED,
    /**
     * A checkout was wrongly overtaken, or a later draw changed a position from an earlier draw.
     */
    VIOLATED,
    /**
     * The events are not sufficient to rebuild the queue, or to decide whether its order was
     * violated.
     */
    UNKNOWN,
    /**
     * No violation was found, but checkouts that took no part in a draw were ahead of the drawn
     * ones.
     */
    PRECEDED,
    /**
     * There was no draw, and the turns did not violate the order in which the checkouts entered.
     */
    NO_DRAW;

    @JsonValue
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The result of the check, with its statistics.
   *
   * @param entries the number of checkouts that have ever waited in the queue
   * @param turns the number of these checkouts that got their turn, and so were reserved
   * @param waiting the number of these checkouts that still wait
   * @param skipped the number of these checkouts that were overtaken without a violation, because
   *     their baskets may not have fitted
   * @param violations how often a checkout was wrongly overtaken, or a later draw changed a
   *     position that an earlier draw had assigned
   * @param findings sentences that describe the first violations, the first checkouts that were
   *     ahead of a draw, and the reason why the verdict is unknown
   * @param drawnTurns the number of turns of checkouts whose position came from a draw
   * @param aheadOfDraw the number of checkouts that were ahead of the drawn ones without taking
   *     part in that draw, and that had their turn or still wait
   * @param servedBeforeDraw the number of checkouts and purchases that took units before the first
   *     draw
   */
  public record Report(
      String pool,
      Verdict verdict,
      List<Draw> draws,
      int entries,
      int turns,
      int waiting,
      int skipped,
      int violations,
      boolean feedIsCut,
      List<String> findings,
      int drawnTurns,
      int aheadOfDraw,
      int servedBeforeDraw) {}

  /**
   * The position of a checkout that has waited in the queue.
   *
   * @param place the position, starting at 1
   * @param draw the number of the draw that assigned the position, starting at 1; null if the
   *     position comes from the order in which the checkouts entered
   * @param outcome waiting, turn, released or expired
   */
  public record Place(int place, String checkout, @Nullable Integer draw, String outcome) {}

  /**
   * A {@link Place} that can be published, because a hash replaces the checkout's secret id.
   *
   * @param lot the SHA-256 hash of the text {@code SEED:ID} in hex, where SEED is the draw's seed
   *     and ID is the checkout's id
   * @param seed the random seed of the checkout's draw. It is null if the checkout was in no draw,
   *     and SEED is then the empty string
   */
  public record Lot(
      int place, String lot, @Nullable Integer draw, @Nullable String seed, String outcome) {}

  /** A checkout in the queue. */
  private static final class Entry {
    final String id;
    final long enteredMs;
    final SortedMap<String, Integer> basket;
    long rank;

    /**
     * The time from which overtaking this checkout is no violation, because the checkout expired
     * soon afterwards. It is {@code Long.MAX_VALUE} if the checkout did not expire.
     */
    long expiringFromMs = Long.MAX_VALUE;

    /**
     * The time from which the store may have been emptying the whole queue, as it does when a
     * seller switches the queue off. If this checkout was overtaken after that time, the check
     * cannot tell whether that was a violation.
     *
     * <p>The check infers the time from a <em>run of expiries</em>: a period in which one waiting
     * checkout after another expired (see {@code runFromMs}). If this checkout left the queue
     * during such a run, the field is the start of the run. Otherwise it is {@code Long.MAX_VALUE}.
     */
    long inRunFromMs = Long.MAX_VALUE;

    @Nullable Integer draw;
    String outcome = "waiting";

    /**
     * The number of the first draw that took place while this checkout waited, and that did not
     * include it. This checkout stayed ahead of all checkouts of that draw. Null if there was no
     * such draw.
     */
    @Nullable Integer aheadOf;

    Entry(String id, long enteredMs, SortedMap<String, Integer> basket) {
      this.id = id;
      this.enteredMs = enteredMs;
      this.basket = basket;
    }

    boolean fitsInto(Map<String, Integer> other) {
      return basket.entrySet().stream()
          .allMatch(line -> line.getValue() <= other.getOrDefault(line.getKey(), 0));
    }
  }

  private static final Comparator<Entry> BY_RANK = Comparator.comparingLong(entry -> entry.rank);

  private final String pool;
  private final Map<String, List<PoolUse>> products = new HashMap<>();
  private final List<Entry> all = new ArrayList<>();
  private final Map<String, Entry> waiting = new HashMap<>();
  private final NavigableMap<Long, Entry> queue = new TreeMap<>();
  private final NavigableMap<Long, Entry> notOvertaken = new TreeMap<>();

  /**
   * The waiting checkouts, grouped by identical baskets. The map key is the basket encoded as a
   * string. The basket itself would be a poor map key: it is a map from names to small quantities,
   * and the hash codes of such maps often collide.
   */
  private final Map<String, NavigableSet<Entry>> byBasket = new HashMap<>();

  /**
   * The frontmost checkout of each set in {@link #byBasket}, grouped by the name of the first
   * product in its basket.
   */
  private final Map<String, NavigableSet<Entry>> heads = new HashMap<>();

  private final Set<String> reserved = new HashSet<>();
  private final List<Draw> draws = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();

  /**
   * The operations on the queue, in the order of their events. They run only after all events have
   * been read, because judging an overtaking requires knowing when the overtaken checkout ended.
   */
  private final List<Runnable> steps = new ArrayList<>();

  /**
   * The time at which this check was created. The check assumes that it receives all events up to
   * this time.
   */
  private final long readAtMs = System.currentTimeMillis();

  /**
   * The start of the latest <em>run of expiries</em>: a period in which one waiting checkout after
   * another expired, so that the store may have been emptying the queue. A run starts {@link
   * #EXPIRY_DELAY} before its first expiry. It ends when the same delay passes without a further
   * expiry, and {@code runUntilMs} is that end.
   */
  private long runFromMs = Long.MAX_VALUE;

  private long runUntilMs = Long.MIN_VALUE;
  private long nextRank;
  private long lastDrawMs = Long.MIN_VALUE;
  private @Nullable Instant opening;
  private boolean hidesIds;
  private int turns;
  private int drawnTurns;
  private int servedBeforeDraw;
  private int skipped;
  private boolean feedIsCut;
  private @Nullable String gap;
  private @Nullable String doubt;

  /**
   * Creates a check that starts with an empty queue.
   *
   * @param uses the pools that each product uses, by product name. Products that do not use this
   *     pool are ignored
   */
  public DrawCheck(String pool, Map<String, List<PoolUse>> uses) {
    this.pool = pool;
    uses.forEach((product, pools) -> {
      if (usesPool(pools, pool)) {
        products.put(product, pools);
      }
    });
  }

  private static boolean usesPool(List<PoolUse> uses, String pool) {
    return uses.stream().anyMatch(use -> use.name().equals(pool));
  }

  /**
   * Tells the check that archiving has removed the beginning of the feed. Call it before the first
   * event.
   */
  public void markFeedAsCut() {
    feedIsCut = true;
  }

  /**
   * Tells the check when the pool opens, so that it can detect that the draw for this opening is
   * missing.
   */
  public void expectDrawAt(Instant opening) {
    this.opening = opening;
  }

  /**
   * Makes the findings identify each checkout by the hash in its {@link Lot} instead of its secret
   * id. Call it before requesting any result.
   */
  public void hideIds() {
    hidesIds = true;
  }

  private String name(Entry entry) {
    return "checkout " + (hidesIds ? lot(entry) : entry.id);
  }

  private @Nullable String seed(Entry entry) {
    return entry.draw == null ? null : draws.get(entry.draw - 1).seed();
  }

  private String lot(Entry entry) {
    Draw draw = new Draw(pool, requireNonNullElse(seed(entry), ""), 0);
    return HexFormat.of().formatHex(draw.lot(entry.id));
  }

  /**
   * Processes the next event of the unfiltered feed. Events that do not concern the pool have no
   * effect.
   */
  public void accept(FeedEvent event) {
    switch (event.data()) {
      case Draw draw when draw.name().equals(pool) -> {
        lastDrawMs = timeMs(event);
        steps.add(() -> draw(draw));
      }
      case Draw other -> steps.add(() -> requireNoEntryOf(other));
      // Ignore exchanges. Their buyers already have seats, so they overtake nobody.
      case Checkout checkout when checkout.exchangeOf() == null -> accept(event, checkout);
      case Order order when order.checkout() == null && products.containsKey(order.name()) ->
          addUnqueuedBuyer(
              () -> "order " + order.number(), Map.of(order.name(), order.quantity()), event);
      default -> {}
    }
  }

  private void accept(FeedEvent event, Checkout checkout) {
    if (checkout.lines().stream().noneMatch(line -> products.containsKey(line.name()))) {
      return;
    }
    String id = checkout.id();
    SortedMap<String, Integer> basket = new TreeMap<>();
    checkout.lines().forEach(line -> basket.put(line.name(), line.quantity()));
    Supplier<String> outsider = () -> name(new Entry(id, 0, basket));
    switch (event.type()) {
      case "checkout.waiting" -> {
        Entry entry = new Entry(id, timeMs(event), basket);
        waiting.put(id, entry);
        steps.add(() -> {
          all.add(entry);
          enter(entry);
        });
      }
      case "checkout.reserved" -> {
        reserved.add(id);
        Entry entry = waiting.remove(id);
        if (entry == null) {
          addUnqueuedBuyer(outsider, basket, event);
        } else {
          long timeMs = timeMs(event);
          countIfBeforeDraw();
          steps.add(() -> serve(entry, timeMs));
        }
      }
      case "checkout.confirmed" -> {
        // A checkout that is confirmed without a current reservation, as after a late payment,
        // takes its units at this time like a buyer who has not waited.
        if (!reserved.remove(id)) {
          addUnqueuedBuyer(outsider, basket, event);
        }
      }
      case "checkout.released", "checkout.expired" -> {
        reserved.remove(id);
        Entry entry = waiting.remove(id);
        if (entry != null) {
          entry.outcome = event.type().substring("checkout.".length());
          long timeMs = timeMs(event);
          if (entry.outcome.equals("expired")) {
            entry.expiringFromMs = timeMs - EXPIRY_DELAY.toMillis();
            runFromMs = Math.min(expiryRunStart(timeMs), entry.expiringFromMs);
            runUntilMs = timeMs + EXPIRY_DELAY.toMillis();
          }
          entry.inRunFromMs = expiryRunStart(timeMs);
          steps.add(() -> leave(entry));
        }
      }
      default -> {}
    }
  }

  /**
   * Returns the start of the latest run of expiries if that run lasts at least until this time.
   * Otherwise returns {@code Long.MAX_VALUE}.
   */
  private long expiryRunStart(long timeMs) {
    return timeMs <= runUntilMs ? runFromMs : Long.MAX_VALUE;
  }

  /**
   * Returns whether the store may already have been about to expire this checkout at the given
   * time. When a queue is switched off or a closed pool is opened again, the store expires the old
   * waiting checkouts in many batches, and serves new buyers meanwhile.
   */
  private boolean mayBeExpiring(Entry entry, long timeMs) {
    return timeMs
        >= (waiting.containsKey(entry.id)
            ? Math.min(expiryRunStart(readAtMs), readAtMs - EXPIRY_DELAY.toMillis())
            : entry.inRunFromMs);
  }

  private static long timeMs(FeedEvent event) {
    return event.time() == null ? 0 : Instant.parse(event.time()).toEpochMilli();
  }

  private void countIfBeforeDraw() {
    servedBeforeDraw += lastDrawMs == Long.MIN_VALUE ? 1 : 0;
  }

  /**
   * Records that a buyer has taken units without having been seen in the queue. Adds a step that
   * checks whether this buyer has wrongly overtaken a waiting checkout.
   */
  private void addUnqueuedBuyer(
      Supplier<String> who, Map<String, Integer> basket, FeedEvent event) {
    countIfBeforeDraw();
    if (waiting.isEmpty()) {
      return;
    }
    long timeMs = timeMs(event);
    steps.add(() -> {
      Entry passed = overtake(Long.MAX_VALUE, basket, timeMs);
      if (passed != null && feedIsCut) {
        doubt =
            "%s got units before %s; archiving may have cut off its entry"
                .formatted(who.get(), name(passed));
      } else if (passed != null) {
        violations.add(who.get() + " got units without waiting, before " + name(passed));
      }
    });
  }

  private void runSteps() {
    for (int i = 0; i < steps.size() && gap == null; i++) {
      steps.get(i).run();
    }
    steps.clear();
  }

  private void draw(Draw draw) {
    draws.add(draw);
    if (draw.entries() > queue.size()) {
      gap =
          "draw %s has %s entries, but the feed shows %s: %s"
              .formatted(
                  draws.size(),
                  draw.entries(),
                  queue.size(),
                  feedIsCut
                      ? "archiving has cut off the others"
                      : "a product may have left the pool since");
      return;
    }
    record Drawn(String hash, Entry entry) {}
    List<Drawn> lots =
        queue.reversed().values().stream()
            .limit(draw.entries())
            .map(entry -> new Drawn(HexFormat.of().formatHex(draw.lot(entry.id)), entry))
            .sorted(Comparator.comparing(Drawn::hash))
            .toList();
    if (!lots.isEmpty()) {
      queue.values().stream()
          .limit(queue.size() - lots.size())
          .filter(earlier -> earlier.aheadOf == null)
          .forEach(earlier -> earlier.aheadOf = draws.size());
    }
    for (Drawn lot : lots) {
      Entry entry = lot.entry();
      if (entry.draw != null) {
        violations.add("draw " + draws.size() + " changed the position of " + name(entry));
      }
      leave(entry);
      entry.draw = draws.size();
      enter(entry);
    }
  }

  private void requireNoEntryOf(Draw other) {
    heads.forEach((product, firsts) -> {
      if (!firsts.isEmpty() && usesPool(products.getOrDefault(product, List.of()), other.name())) {
        gap = "the checkouts for '" + product + "' waited in the queue of '" + other.name() + "'";
      }
    });
  }

  private void serve(Entry entry, long timeMs) {
    turns++;
    drawnTurns += entry.draw == null ? 0 : 1;
    if (entry.draw == null && doubt == null) {
      doubt = missedDraw(entry, timeMs);
    }
    entry.outcome = "turn";
    leave(entry);
    Entry passed = overtake(entry.rank, entry.basket, timeMs);
    if (passed != null) {
      violations.add(name(entry) + " had its turn before " + name(passed));
    }
  }

  /**
   * Returns a finding if this checkout waited through the pool's opening but the feed has no draw
   * for that opening. Otherwise returns null.
   *
   * <p>A missing draw only makes the verdict unknown, and is no violation, because it can be
   * legitimate. A seller can set the opening time of an already open pool to a time in the past,
   * and that causes no draw.
   */
  private @Nullable String missedDraw(Entry entry, long turnMs) {
    if (opening == null) {
      return null;
    }
    long openingMs = opening.toEpochMilli();
    return entry.enteredMs < openingMs
            && openingMs <= turnMs
            && lastDrawMs < openingMs - MAX_CLOCK_SKEW.toMillis()
        ? name(entry) + " entered before the opening at " + opening + ", which had no draw"
        : null;
  }

  /**
   * Records that a basket was served, and has thus overtaken all waiting checkouts that are ahead
   * of the position {@code rank}. If the basket of one of these checkouts would certainly have
   * fitted too, returns that checkout, and overtaking it was a violation. Otherwise returns null.
   */
  private @Nullable Entry overtake(long rank, Map<String, Integer> basket, long timeMs) {
    Collection<Entry> overtaken = notOvertaken.headMap(rank).values();
    for (Entry entry : overtaken) {
      skipped += entry.fitsInto(basket) && timeMs < entry.expiringFromMs ? 0 : 1;
    }
    overtaken.clear();
    for (String product : basket.keySet()) {
      NavigableSet<Entry> firsts = heads.get(product);
      if (firsts == null || firsts.isEmpty()) {
        continue;
      }
      for (Entry head = firsts.first();
          head != null && head.rank < rank;
          head = firsts.higher(head)) {
        if (timeMs >= head.expiringFromMs) {
          leaveBasket(head);
        } else if (head.fitsInto(basket)) {
          if (!mayBeExpiring(head, timeMs)) {
            return head;
          }
          doubt = name(head) + " was passed over, but the store may have been ending it";
          leaveBasket(head);
        }
      }
    }
    return null;
  }

  /** Puts an entry at the end of the queue. */
  private void enter(Entry entry) {
    entry.rank = nextRank++;
    queue.put(entry.rank, entry);
    notOvertaken.put(entry.rank, entry);
    NavigableSet<Entry> same = sameBasket(entry);
    same.add(entry);
    headsFor(entry).add(same.first());
  }

  private void leave(Entry entry) {
    queue.remove(entry.rank);
    notOvertaken.remove(entry.rank);
    leaveBasket(entry);
  }

  private void leaveBasket(Entry entry) {
    NavigableSet<Entry> same = sameBasket(entry);
    same.remove(entry);
    if (headsFor(entry).remove(entry) && !same.isEmpty()) {
      headsFor(entry).add(same.first());
    }
  }

  private NavigableSet<Entry> sameBasket(Entry entry) {
    // A line break is a safe separator, because no product name contains one.
    StringBuilder key = new StringBuilder();
    entry.basket.forEach((name, units) -> key.append(name).append('\n').append(units).append('\n'));
    return byBasket.computeIfAbsent(key.toString(), _ -> new TreeSet<>(BY_RANK));
  }

  private NavigableSet<Entry> headsFor(Entry entry) {
    return heads.computeIfAbsent(entry.basket.firstKey(), _ -> new TreeSet<>(BY_RANK));
  }

  /** Returns the result. Call it after all events have been passed to the check. */
  public Report report() {
    runSteps();
    String unknown =
        gap == null && feedIsCut && draws.isEmpty()
            ? "archiving has cut off the beginning of the feed, and the rest has no draw"
            : gap == null ? doubt : gap;
    List<Entry> ahead =
        inOrder()
            .filter(entry -> entry.aheadOf != null)
            .filter(entry -> entry.outcome.equals("turn") || entry.outcome.equals("waiting"))
            .toList();
    List<String> findings = new ArrayList<>(violations.stream().limit(MOST_LISTED).toList());
    for (Entry entry : ahead.subList(0, Math.min(ahead.size(), MOST_LISTED))) {
      findings.add(
          "%s stood before draw %s, and %s"
              .formatted(
                  name(entry),
                  entry.aheadOf,
                  entry.outcome.equals("turn") ? "had its turn" : "still waits"));
    }
    if (unknown != null) {
      findings.add(unknown);
    }
    return new Report(
        pool,
        verdict(!ahead.isEmpty(), unknown != null),
        List.copyOf(draws),
        all.size(),
        turns,
        queue.size(),
        skipped,
        violations.size(),
        feedIsCut,
        List.copyOf(findings),
        drawnTurns,
        ahead.size(),
        draws.isEmpty() ? 0 : servedBeforeDraw);
  }

  private Verdict verdict(boolean preceded, boolean unknown) {
    if (!violations.isEmpty()) {
      return Verdict.VIOLATED;
    } else if (preceded) {
      return Verdict.PRECEDED;
    } else if (unknown) {
      return Verdict.UNKNOWN;
    }
    return draws.isEmpty() ? Verdict.NO_DRAW : Verdict.FOLLOWED;
  }

  private Stream<Entry> inOrder() {
    runSteps();
    return all.stream().sorted(BY_RANK);
  }

  /** Returns every checkout that has waited, in the order of the queue. */
  public List<Place> positions() {
    List<Place> positions = new ArrayList<>();
    for (Entry entry : inOrder().toList()) {
      positions.add(new Place(positions.size() + 1, entry.id, entry.draw, entry.outcome));
    }
    return positions;
  }

  /**
   * Returns the same list as {@link #positions}, with hashes instead of the secret checkout ids.
   */
  public List<Lot> lots() {
    List<Lot> lots = new ArrayList<>();
    for (Entry entry : inOrder().toList()) {
      lots.add(new Lot(lots.size() + 1, lot(entry), entry.draw, seed(entry), entry.outcome));
    }
    return lots;
  }
}
