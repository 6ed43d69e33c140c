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
 * A queue in which a crowd of large items delays a small one by about one of them, and no item
 * starves. Items of about the same size form a class. All classes that have items are served the
 * same number of bytes (self-clocked fair queueing; Golestani 1994). Within a class, the subjects
 * take turns. Not thread-safe.
 */
public final class FairQueue<T> {
  /** The largest item of each class. */
  private static final int[] MAX_BYTES = {
    1 << 10, 4 << 10, 16 << 10, 64 << 10, 256 << 10, Integer.MAX_VALUE
  };

  private record Waiting<T>(T item, int bytes) {}

  private static final class SizeClass<T> {
    final SequencedMap<Object, Queue<Waiting<T>>> bySubject = new LinkedHashMap<>();
    int size;

    /** The bytes up to which this class has been served. */
    long served;

    Waiting<T> first() {
      return bySubject.firstEntry().getValue().element();
    }

    long servedAfterFirst() {
      return served + first().bytes();
    }

    void removeFirst(boolean endsTurn) {
      Map.Entry<Object, Queue<Waiting<T>>> subject = bySubject.firstEntry();
      subject.getValue().remove();
      size--;
      if (subject.getValue().isEmpty()) {
        bySubject.remove(subject.getKey());
      } else if (endsTurn) {
        bySubject.putLast(subject.getKey(), subject.getValue());
      }
    }
  }

  private final List<SizeClass<T>> classes =
      Stream.generate(SizeClass<T>::new).limit(MAX_BYTES.length).toList();
  private final int maxPerClass;
  private int size;

  /** The most bytes up to which any class has been served. An idle class saves no credit. */
  private long served;

  private @Nullable SizeClass<T> lastServed;

  /** The class of an item that was next and did not fit. No later item may pass it. */
  private @Nullable SizeClass<T> reserved;

  /** Each class has a limit of its own, so that large items leave room for small ones. */
  public FairQueue(int maxPerClass) {
    this.maxPerClass = maxPerClass;
  }

  /** Adds an item, unless its class is full. */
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

  /** The item whose turn it is. The queue must not be empty. */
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
   * Removes the wanted item whose turn it is. An item that does not fit stays next, unless its
   * class has just been served. Otherwise a trickle of small items would keep it out of every
   * batch.
   *
   * @param dropped receives the unwanted items before it, which use up no turn
   * @param fits whether the caller takes an item of this many bytes
   * @return null if there is no such item, or if it does not fit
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

  /** Sorts the subjects of each class by their first items. No item passes one of its subject. */
  public void reorder(Comparator<? super T> order) {
    Comparator<Waiting<T>> byItem = Comparator.comparing(Waiting::item, order);
    for (SizeClass<T> own : classes) {
      // Items without a subject have nothing to do with each other.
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
