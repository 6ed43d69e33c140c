package toystore.toyctl.cluster.verify;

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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Draw;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.FullOrder;
import toystore.protocol.api.PoolUse;

/**
 * Rebuilds the queue of one pool from the full feed, and checks that nobody passed anybody in it.
 *
 * <p>The feed does not tell the stock. So a basket has passed an earlier one only if that one needs
 * no more of any product, and thus of any pool: then it would certainly have fitted too.
 */
public final class DrawCheck {
  private static final int MOST_LISTED = 10;

  /**
   * The store passes over a checkout that it is about to end, for example because of a limit, and
   * logs the end afterwards. So nobody can pass a checkout for this long before it expires.
   */
  private static final Duration ENDING = Duration.ofSeconds(30);

  /** The result of the check. */
  public enum Verdict {
    FOLLOWED,
    VIOLATED,
    /** The events do not suffice to rebuild the queue. */
    UNKNOWN;

    @JsonValue
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * What the events have shown.
   *
   * @param entries the checkouts that have ever waited
   * @param turns those of them that were reserved
   * @param waiting those of them that still wait
   * @param skipped those of them that a later basket overtook, because they may not have fitted
   * @param violations how often a basket passed another one, or a place changed
   * @param findings the first violations, and why the verdict is unknown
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
      List<String> findings) {}

  /**
   * A checkout that has waited.
   *
   * @param place begins with 1
   * @param draw the number of the draw that gave the place, from 1; null if the entry gave it
   * @param outcome waiting, turn, released or expired
   */
  public record Place(int place, String checkout, @Nullable Integer draw, String outcome) {}

  /** A checkout in the queue. */
  private static final class Entry {
    final String id;
    final SortedMap<String, Integer> basket;
    long rank;
    long doubtfulFromMs = Long.MAX_VALUE;

    /** From this time on, the store may have been ending it together with a long queue. */
    long inRunFromMs = Long.MAX_VALUE;

    @Nullable Integer draw;
    String outcome = "waiting";

    Entry(String id, SortedMap<String, Integer> basket) {
      this.id = id;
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

  /** The waiting checkouts by the text of their basket. Maps of small numbers hash badly. */
  private final Map<String, NavigableSet<Entry>> byBasket = new HashMap<>();

  /** The first of each set in {@link #byBasket}, by the first product of its basket. */
  private final Map<String, NavigableSet<Entry>> heads = new HashMap<>();

  private final Set<String> reserved = new HashSet<>();
  private final List<Draw> draws = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();

  /** What the events do to the queue. It runs later, when the end of each checkout is known. */
  private final List<Runnable> steps = new ArrayList<>();

  /** The feed is read at least up to this time. */
  private final long readAtMs = System.currentTimeMillis();

  /** The latest run of expiries without a turn, with {@link #ENDING} before and after it. */
  private long runFromMs = Long.MAX_VALUE;

  private long runUntilMs = Long.MIN_VALUE;
  private long nextRank;
  private int turns;
  private int skipped;
  private boolean feedIsCut;
  private @Nullable String gap;
  private @Nullable String doubt;

  /**
   * Begins with an empty queue.
   *
   * @param uses the pools of each product; products that do not use this pool are left out
   */
  public DrawCheck(String pool, Map<String, List<PoolUse>> uses) {
    this.pool = pool;
    uses.forEach(
        (product, pools) -> {
          if (names(pools, pool)) {
            products.put(product, pools);
          }
        });
  }

  private static boolean names(List<PoolUse> uses, String pool) {
    return uses.stream().anyMatch(use -> use.name().equals(pool));
  }

  /** Says, before the first event, that archiving has removed the beginning of the feed. */
  public void markFeedAsCut() {
    feedIsCut = true;
  }

  /** Takes the next event of the full feed. Events that do not concern the pool have no effect. */
  public void accept(FeedEvent event) {
    switch (event.data()) {
      case Draw draw when draw.name().equals(pool) -> steps.add(() -> draw(draw));
      case Draw other -> steps.add(() -> requireNoEntryOf(other));
      case Checkout checkout -> accept(event, checkout);
      case FullOrder order when order.checkout() == null && products.containsKey(order.name()) ->
          addOutsider("order " + order.number(), Map.of(order.name(), order.quantity()), event);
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
    switch (event.type()) {
      case "checkout.waiting" -> {
        Entry entry = new Entry(id, basket);
        waiting.put(id, entry);
        steps.add(
            () -> {
              all.add(entry);
              enter(entry);
            });
      }
      case "checkout.reserved" -> {
        reserved.add(id);
        Entry entry = waiting.remove(id);
        if (entry == null) {
          addOutsider("checkout " + id, basket, event);
        } else {
          long timeMs = timeMs(event);
          steps.add(() -> serve(entry, timeMs));
        }
      }
      case "checkout.confirmed" -> {
        // A late payment takes its units anew.
        if (!reserved.remove(id)) {
          addOutsider("checkout " + id, basket, event);
        }
      }
      case "checkout.released", "checkout.expired" -> {
        reserved.remove(id);
        Entry entry = waiting.remove(id);
        if (entry != null) {
          entry.outcome = event.type().substring("checkout.".length());
          long timeMs = timeMs(event);
          if (entry.outcome.equals("expired")) {
            entry.doubtfulFromMs = timeMs - ENDING.toMillis();
            runFromMs = Math.min(runAround(timeMs), entry.doubtfulFromMs);
            runUntilMs = timeMs + ENDING.toMillis();
          }
          entry.inRunFromMs = runAround(timeMs);
          steps.add(() -> leave(entry));
        }
      }
      default -> {}
    }
  }

  /** The beginning of the latest run if it lasts until this time, or else the largest value. */
  private long runAround(long timeMs) {
    return timeMs <= runUntilMs ? runFromMs : Long.MAX_VALUE;
  }

  /**
   * Whether the store may have been ending this checkout. When a queue is switched off or a close
   * is undone, it serves newcomers while it ends the queue over many rounds.
   */
  private boolean mayBeEnding(Entry entry, long timeMs) {
    return timeMs
        >= (waiting.containsKey(entry.id)
            ? Math.min(runAround(readAtMs), readAtMs - ENDING.toMillis())
            : entry.inRunFromMs);
  }

  private static long timeMs(FeedEvent event) {
    return event.time() == null ? 0 : Instant.parse(event.time()).toEpochMilli();
  }

  /** Somebody who was not seen waiting has taken units. */
  private void addOutsider(String who, Map<String, Integer> basket, FeedEvent event) {
    // In a cut feed, it may be the turn of a checkout that entered before the cut.
    if (feedIsCut || waiting.isEmpty()) {
      return;
    }
    long timeMs = timeMs(event);
    steps.add(
        () -> {
          Entry passed = overtake(Long.MAX_VALUE, basket, timeMs);
          if (passed != null) {
            violations.add(who + " got units without waiting, before checkout " + passed.id);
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
    record Lot(String hash, Entry entry) {}
    List<Lot> lots =
        queue.reversed().values().stream()
            .limit(draw.entries())
            .map(entry -> new Lot(HexFormat.of().formatHex(draw.lot(entry.id)), entry))
            .sorted(Comparator.comparing(Lot::hash))
            .toList();
    for (Lot lot : lots) {
      Entry entry = lot.entry();
      if (entry.draw != null) {
        violations.add("draw " + draws.size() + " changed the place of checkout " + entry.id);
      }
      leave(entry);
      entry.draw = draws.size();
      enter(entry);
    }
  }

  private void requireNoEntryOf(Draw other) {
    heads.forEach(
        (product, firsts) -> {
          if (!firsts.isEmpty() && names(products.getOrDefault(product, List.of()), other.name())) {
            gap =
                "the checkouts for '" + product + "' waited in the queue of '" + other.name() + "'";
          }
        });
  }

  private void serve(Entry entry, long timeMs) {
    turns++;
    entry.outcome = "turn";
    leave(entry);
    Entry passed = overtake(entry.rank, entry.basket, timeMs);
    if (passed != null) {
      violations.add("checkout " + entry.id + " had its turn before checkout " + passed.id);
    }
  }

  /** Returns a checkout before this rank that could certainly have been filled, or null. */
  private @Nullable Entry overtake(long rank, Map<String, Integer> basket, long timeMs) {
    Collection<Entry> overtaken = notOvertaken.headMap(rank).values();
    for (Entry entry : overtaken) {
      skipped += entry.fitsInto(basket) && timeMs < entry.doubtfulFromMs ? 0 : 1;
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
        if (timeMs >= head.doubtfulFromMs) {
          leaveBasket(head);
        } else if (head.fitsInto(basket)) {
          if (!mayBeEnding(head, timeMs)) {
            return head;
          }
          doubt = "checkout " + head.id + " was passed over, but the store may have been ending it";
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
    // No name contains a line break.
    StringBuilder key = new StringBuilder();
    entry.basket.forEach((name, units) -> key.append(name).append('\n').append(units).append('\n'));
    return byBasket.computeIfAbsent(key.toString(), _ -> new TreeSet<>(BY_RANK));
  }

  private NavigableSet<Entry> headsFor(Entry entry) {
    return heads.computeIfAbsent(entry.basket.firstKey(), _ -> new TreeSet<>(BY_RANK));
  }

  /** The result, once all events are taken. */
  public Report report() {
    runSteps();
    String unknown =
        gap == null && feedIsCut && draws.isEmpty()
            ? "archiving has cut off the beginning of the feed, and the rest has no draw"
            : gap == null ? doubt : gap;
    return new Report(
        pool,
        !violations.isEmpty()
            ? Verdict.VIOLATED
            : unknown == null ? Verdict.FOLLOWED : Verdict.UNKNOWN,
        List.copyOf(draws),
        all.size(),
        turns,
        queue.size(),
        skipped,
        violations.size(),
        feedIsCut,
        Stream.concat(violations.stream().limit(MOST_LISTED), Stream.ofNullable(unknown)).toList());
  }

  /** Every checkout that has waited, in the order of the queue. */
  public List<Place> places() {
    runSteps();
    List<Place> places = new ArrayList<>();
    for (Entry entry : all.stream().sorted(BY_RANK).toList()) {
      places.add(new Place(places.size() + 1, entry.id, entry.draw, entry.outcome));
    }
    return places;
  }
}
