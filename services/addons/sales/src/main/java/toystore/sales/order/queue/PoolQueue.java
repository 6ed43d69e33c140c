package toystore.sales.order.queue;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Draw;

/**
 * The checkouts that wait for one pool. A million of them must fit into a small heap, so a checkout
 * is not an object, but only a <em>slot</em>: an index into several arrays.
 *
 * <p>Slots are assigned in the order of arrival. The <em>position</em> of a checkout is its rank in
 * the order of service. Checkouts that arrive before the pool opens are <em>early</em>. They get
 * random positions from a <em>draw</em> at the opening, which sorts them by a hash of a random seed
 * and their ids. This sort is lazy: the first thread that needs the positions runs it, so that the
 * thread that applies the order log does not wait for it.
 *
 * <p>A waiting checkout takes about 25 bytes, and 20 more until its draw. Checkouts with equal
 * baskets share one basket object, and these objects take up to about 25 MB for all queues. The
 * limits in {@link NewRequests} ensure that the checkouts and baskets fit into the smallest
 * supported heap.
 */
final class PoolQueue {

  private static final int BLOCK = 1_024;
  private static final int MIN_SLOTS = 8;

  /** A waiting checkout. */
  record Waiter(long number, WantedBasket wish) {}

  /**
   * A draw that has not been sorted yet. It covers {@code count} slots, beginning at {@code from}.
   * {@code ids} has the checkout id of each of these slots as two longs.
   */
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
  private record Unsorted(Draw draw, int from, int count, long[] ids) {}

  private final Map<List<Basket.Line>, WantedBasket> wishes = new HashMap<>();
  private final Deque<Unsorted> unsorted = new ArrayDeque<>();
  private final Object sorting = new Object();

  private long[] numbers = new long[MIN_SLOTS];

  /** The basket of each slot, or null if the slot's checkout has left the queue. */
  private @Nullable WantedBasket[] wanted = new WantedBasket[MIN_SLOTS];

  private int[] slotAt = new int[MIN_SLOTS];
  private int[] positionOf = new int[MIN_SLOTS];

  /** The number of waiting checkouts in each block of {@code BLOCK} consecutive positions. */
  private int[] inBlock = new int[1];

  /**
   * The first slot that awaits a draw. All slots below this index have a position, and the others
   * have none yet.
   */
  private int firstAwaitingDraw;

  /** The checkout ids of the slots that await a draw, as two longs for each slot. */
  private long[] ids = new long[0];

  private int slots;
  private int length;
  private int early;
  private long weight;

  /**
   * Adds a checkout. Its number must be higher than that of every checkout added before.
   *
   * @param awaitsDraw whether a later draw decides the checkout's position. It must be true while
   *     any other checkout awaits a draw
   */
  synchronized void add(CheckoutRow checkout, boolean awaitsDraw) {
    if (slots == numbers.length) {
      resize(slots + slots / 4 + MIN_SLOTS);
    }
    WantedBasket wish = wishes.get(checkout.basket());
    if (wish == null) {
      wish = new WantedBasket(checkout.basket());
      wishes.put(wish.lines(), wish);
      weight += WantedBasket.weight(wish.lines());
    }
    wish.waiting++;
    numbers[slots] = checkout.number();
    wanted[slots] = wish;
    slotAt[slots] = slots;
    positionOf[slots] = slots;
    inBlock[slots / BLOCK]++;
    if (awaitsDraw) {
      int at = 2 * (slots - firstAwaitingDraw);
      ids = at < ids.length ? ids : Arrays.copyOf(ids, 2 * (at / 2 + at / 8 + MIN_SLOTS));
      ids[at] = checkout.id().getMostSignificantBits();
      ids[at + 1] = checkout.id().getLeastSignificantBits();
      early++;
    } else {
      firstAwaitingDraw = slots + 1;
    }
    slots++;
    length++;
  }

  private void resize(int capacity) {
    numbers = Arrays.copyOf(numbers, capacity);
    wanted = Arrays.copyOf(wanted, capacity);
    slotAt = Arrays.copyOf(slotAt, capacity);
    positionOf = Arrays.copyOf(positionOf, capacity);
    inBlock = Arrays.copyOf(inBlock, capacity / BLOCK + 1);
  }

  /** Removes a checkout, which must be waiting in this queue. */
  synchronized void remove(long number) {
    int slot = Arrays.binarySearch(numbers, 0, slots, number);
    WantedBasket wish = requireNonNull(wanted[slot]);
    if (--wish.waiting == 0) {
      wishes.remove(wish.lines());
      weight -= WantedBasket.weight(wish.lines());
    }
    wanted[slot] = null;
    inBlock[positionOf[slot] / BLOCK]--;
    length--;
    early -= slot >= firstAwaitingDraw ? 1 : 0;
    if (length < slots / 2 && unsorted.isEmpty()) {
      compact();
    }
  }

  /**
   * Drops the empty slots. It allocates new arrays, because an iterator from {@link #inOrder} may
   * still be reading the old ones.
   */
  private void compact() {
    int[] kept = IntStream.range(0, slots).filter(slot -> wanted[slot] != null).toArray();
    int[] newSlot = positionOf;
    for (int i = 0; i < length; i++) {
      newSlot[kept[i]] = i;
    }
    slotAt =
        Arrays.stream(slotAt, 0, slots)
            .filter(slot -> wanted[slot] != null)
            .map(slot -> newSlot[slot])
            .toArray();
    long[] keptIds = new long[2 * early];
    for (int i = 0; i < early; i++) {
      System.arraycopy(ids, 2 * (kept[length - early + i] - firstAwaitingDraw), keptIds, 2 * i, 2);
    }
    ids = keptIds;
    numbers = Arrays.stream(kept).mapToLong(slot -> numbers[slot]).toArray();
    wanted = Arrays.stream(kept).mapToObj(slot -> wanted[slot]).toArray(WantedBasket[]::new);
    positionOf = new int[length];
    inBlock = new int[length / BLOCK + 1];
    for (int position = 0; position < length; position++) {
      positionOf[slotAt[position]] = position;
      inBlock[position / BLOCK]++;
    }
    slots = length;
    firstAwaitingDraw = length - early;
  }

  /**
   * Takes checkouts out of the pending draw, and gives them positions in their order of arrival.
   * Only the {@code last} newest checkouts remain in the draw.
   *
   * @return the numbers of the checkouts that got a position
   */
  synchronized List<Long> assignPositionsExcept(int last) {
    if (early <= last) {
      return List.of();
    }
    List<Long> given = new ArrayList<>();
    int from = firstAwaitingDraw;
    for (; early > last; firstAwaitingDraw++) {
      if (wanted[firstAwaitingDraw] != null) {
        given.add(numbers[firstAwaitingDraw]);
        early--;
      }
    }
    ids = Arrays.copyOfRange(ids, 2 * (firstAwaitingDraw - from), ids.length);
    return Collections.unmodifiableList(given);
  }

  /**
   * Applies a draw to all checkouts that await one. Their positions are computed later, by {@link
   * #sort}.
   */
  synchronized void draw(Draw draw) {
    if (early > 0) {
      unsorted.add(new Unsorted(draw, firstAwaitingDraw, slots - firstAwaitingDraw, ids));
    }
    ids = new long[0];
    firstAwaitingDraw = slots;
    early = 0;
  }

  /**
   * Computes the positions for all draws that are not sorted yet. The sorting runs without this
   * queue's monitor, which the thread that applies the order log needs.
   */
  void sort() {
    synchronized (sorting) {
      for (Unsorted next = nextUnsorted(); next != null; next = nextUnsorted()) {
        Function<String, byte[]> lots = next.draw().lots();
        long[] drawn = next.ids();
        reorder(
            DrawOrder.of(
                next.count(),
                i -> lots.apply(new UUID(drawn[2 * i], drawn[2 * i + 1]).toString())));
      }
    }
  }

  /**
   * Returns how many hashes {@link #sort} would have to compute: one for each checkout in a draw
   * that is not sorted yet, even if the checkout has left. A draw sorts its checkouts by these
   * hashes, which are called <em>lots</em>, as in a lottery.
   */
  synchronized int unsortedLots() {
    return unsorted.stream().mapToInt(Unsorted::count).sum();
  }

  private synchronized @Nullable Unsorted nextUnsorted() {
    return unsorted.peek();
  }

  private synchronized void reorder(int[] order) {
    int from = unsorted.remove().from();
    for (int i = 0; i < order.length; i++) {
      int slot = from + order[i];
      slotAt[from + i] = slot;
      positionOf[slot] = from + i;
      if (wanted[slot] != null) {
        inBlock[slot / BLOCK]--;
        inBlock[(from + i) / BLOCK]++;
      }
    }
  }

  /**
   * Returns the number of waiting checkouts ahead of the checkout with this number. Returns null if
   * it still awaits its draw, and 0 if it has left the queue.
   */
  @Nullable Long ahead(long number) {
    while (true) {
      synchronized (this) {
        int slot = Arrays.binarySearch(numbers, 0, slots, number);
        if (slot < 0 || wanted[slot] == null) {
          return 0L;
        }
        if (slot >= firstAwaitingDraw) {
          return null;
        }
        if (unsorted.stream()
            .noneMatch(draw -> slot >= draw.from() && slot < draw.from() + draw.count())) {
          return before(positionOf[slot]);
        }
      }
      sort();
    }
  }

  private long before(int position) {
    long count = 0;
    for (int block = 0; block < position / BLOCK; block++) {
      count += inBlock[block];
    }
    for (int earlier = position - position % BLOCK; earlier < position; earlier++) {
      count += wanted[slotAt[earlier]] == null ? 0 : 1;
    }
    return count;
  }

  /**
   * Returns the checkouts that have a position, in the order of their positions. The queue can
   * change during the iteration, so a returned checkout may already have left it.
   *
   * @param included filters the checkouts by their basket. It is evaluated lazily, when the
   *     iterator reaches a checkout
   */
  Iterator<Waiter> inOrder(Predicate<WantedBasket> included) {
    while (true) {
      synchronized (this) {
        if (unsorted.isEmpty()) {
          return waiters(Arrays.stream(slotAt, 0, firstAwaitingDraw), included).iterator();
        }
      }
      sort();
    }
  }

  /**
   * Like {@link #inOrder}, but returns the checkouts with a number above {@code after} in the order
   * of arrival, including those that await a draw.
   */
  synchronized Stream<Waiter> entered(long after, Predicate<WantedBasket> included) {
    int found = Arrays.binarySearch(numbers, 0, slots, after);
    return waiters(IntStream.range(found < 0 ? -found - 1 : found + 1, slots), included);
  }

  private Stream<Waiter> waiters(IntStream some, Predicate<WantedBasket> included) {
    long[] numbersNow = numbers;
    @Nullable WantedBasket[] wantedNow = wanted;
    return some.boxed()
        .mapMulti((slot, next) -> {
          WantedBasket wish = wantedNow[slot];
          if (wish != null && included.test(wish)) {
            next.accept(new Waiter(numbersNow[slot], wish));
          }
        });
  }

  synchronized List<WantedBasket> wishes() {
    return List.copyOf(wishes.values());
  }

  /**
   * Resets {@link WantedBasket#endsBelow} of every basket, so that no checkout is marked to expire.
   */
  synchronized void forgetEnds() {
    wishes.values().forEach(wish -> wish.endsBelow = 0);
  }

  /** Returns the total quantity of a product that the waiting checkouts want. */
  synchronized long awaited(String product) {
    long units = 0;
    for (WantedBasket wish : wishes.values()) {
      for (Basket.Line line : wish.lines()) {
        units += line.name().equals(product) ? (long) wish.waiting * line.quantity() : 0;
      }
    }
    return units;
  }

  synchronized boolean hasWish(List<Basket.Line> lines) {
    return wishes.containsKey(lines);
  }

  synchronized int length() {
    return length;
  }

  /** Returns the number of checkouts that await a draw. */
  synchronized int early() {
    return early;
  }

  /** Returns the sum of {@link WantedBasket#weight} over the distinct baskets in this queue. */
  synchronized long weight() {
    return weight;
  }
}
