package toystore.node.overload;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A queue that is fair between small and large items. However many large items wait, a small item
 * waits for only about one of them, and no item starves. Items of about the same size form a size
 * class. All size classes that have items are served the same number of bytes (self-clocked fair
 * queueing; Golestani 1994). Within a size class, the subjects of the items (see {@link Cost}) are
 * served round-robin. Not thread-safe.
 */
public final class FairQueue<T> {
  /** The largest cost, in bytes, of an item in each size class. */
  private static final int[] MAX_BYTES = {
    1 << 10, 4 << 10, 16 << 10, 64 << 10, 256 << 10, Integer.MAX_VALUE
  };

  private record Waiting<T>(T item, int bytes) {}

  private static final class SizeClass<T> {
    final SequencedMap<Object, Queue<Waiting<T>>> bySubject = new LinkedHashMap<>();
    int size;

    /**
     * The virtual time of this size class. It advances by the bytes of each item that is served.
     */
    long served;

    Waiting<T> first() {
      return bySubject.firstEntry().getValue().element();
    }

    long servedAfterFirst() {
      return served + first().bytes();
    }

    void removeFirst(boolean rotateSubject) {
      Map.Entry<Object, Queue<Waiting<T>>> subject = bySubject.firstEntry();
      subject.getValue().remove();
      size--;
      if (subject.getValue().isEmpty()) {
        bySubject.remove(subject.getKey());
      } else if (rotateSubject) {
        bySubject.putLast(subject.getKey(), subject.getValue());
      }
    }
  }

  private final List<SizeClass<T>> classes =
      Stream.generate(SizeClass<T>::new).limit(MAX_BYTES.length).toList();
  private final int maxPerClass;
  private int size;

  /**
   * The highest virtual time of any size class. A size class that was empty restarts at this time,
   * so it gains no credit for having been idle.
   */
  private long served;

  private @Nullable SizeClass<T> lastServed;

  /**
   * The size class whose first item must be served next, or null. {@link #poll} sets this field
   * when its caller has no room for the next item, so that smaller items cannot overtake that item
   * in later calls.
   */
  private @Nullable SizeClass<T> reserved;

  /**
   * Creates an empty queue. The limit on the number of items applies to each size class separately,
   * so that large items leave room for small items.
   */
  public FairQueue(int maxPerClass) {
    this.maxPerClass = maxPerClass;
  }

  /** Adds an item and returns true, or returns false if the item's size class is full. */
  public boolean offer(T item, Cost cost) {
    int index = 0;
    while (cost.bytes() > MAX_BYTES[index]) {
      index++;
    }
    SizeClass<T> own = classes.get(index);
    if (own.size == maxPerClass) {
      return false;
    }
    if (own.size++ == 0) {
      own.served = served;
    }
    own.bySubject
        .computeIfAbsent(cost.subject(), _ -> new ArrayDeque<>(1))
        .add(new Waiting<>(item, cost.bytes()));
    size++;
    return true;
  }

  public int size() {
    return size;
  }

  /**
   * Returns the item that will be served next, without removing it. The queue must not be empty.
   */
  public T element() {
    return next().first().item();
  }

  private SizeClass<T> next() {
    if (reserved != null) {
      return reserved;
    }
    SizeClass<T> next = classes.getFirst();
    for (SizeClass<T> other : classes.subList(1, classes.size())) {
      if (other.size > 0
          && (next.size == 0 || other.servedAfterFirst() < next.servedAfterFirst())) {
        next = other;
      }
    }
    return next;
  }

  /**
   * Removes and returns the next item that is still wanted. The caller typically collects items for
   * a batch of limited size.
   *
   * <p>If the next item does not fit into that batch, it stays in the queue, and no other item may
   * overtake it. Otherwise, a trickle of small items could keep a large item out of every batch.
   *
   * <p>There is one exception: the item may be overtaken if the item that was served last came from
   * the same size class. So a small item that arrives meanwhile need not wait for a second large
   * item in a row.
   *
   * @param dropped receives the unwanted items that were ahead of the result. They are removed too,
   *     but do not count as served for their size class or subject
   * @param fits whether the caller can take an item of this many bytes
   * @return null if there is no wanted item, or if the next wanted item does not fit
   */
  public @Nullable T poll(Predicate<T> wanted, Consumer<T> dropped, IntPredicate fits) {
    while (size > 0) {
      SizeClass<T> next = next();
      Waiting<T> first = next.first();
      boolean serves = wanted.test(first.item());
      if (serves && !fits.test(first.bytes())) {
        reserved = next.equals(lastServed) ? null : next;
        break;
      }
      reserved = null;
      next.removeFirst(serves);
      size--;
      if (serves) {
        lastServed = next;
        next.served += first.bytes();
        served = Math.max(served, next.served);
        return first.item();
      }
      dropped.accept(first.item());
    }
    return null;
  }

  /**
   * Changes the order in which the subjects of each size class are served. The subjects are sorted
   * by comparing the first waiting item of each. Items with the same subject keep their order.
   */
  public void reorder(Comparator<? super T> order) {
    Comparator<Waiting<T>> byItem = Comparator.comparing(Waiting::item, order);
    for (SizeClass<T> own : classes) {
      // Items without a subject share one queue but are unrelated, so they may be sorted
      // individually.
      own.bySubject.computeIfPresent(
          Cost.NONE.subject(),
          (_, items) -> new ArrayDeque<>(items.stream().sorted(byItem).toList()));
      List<Object> subjects = new ArrayList<>(own.bySubject.keySet());
      subjects.sort(
          Comparator.comparing(each -> requireNonNull(own.bySubject.get(each)).element(), byItem));
      subjects.forEach(each -> own.bySubject.putLast(each, own.bySubject.get(each)));
    }
  }

  /** Removes all items and returns them. */
  public List<T> removeAll() {
    List<T> removed = new ArrayList<>();
    var _ = poll(_ -> false, removed::add, _ -> true);
    return removed;
  }
}
