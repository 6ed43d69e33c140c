package toystore.lab.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.db.raft.core.Raft;

/**
 * The states that one member can reach in an {@link ExhaustiveSearch}. To find out how a member in
 * some state handles an event, this class repeats all events since the last restart of the member
 * in a new {@link Raft}. It does this only once for each state and event, because members of
 * different groups are often in the same state.
 */
final class LocalStates {
  /** The events that lead to a state: those of another state, and one more. */
  private record Path(int from, LocalEvent event) {}

  private final RaftSimulation.Mistake mistake;
  private long[] states = new long[1024];
  private int size;
  private final Map<Long, Integer> ids = new HashMap<>();

  /** For each state, the first events that led to it; null if it is the state after a start. */
  private final List<@Nullable Path> paths = new ArrayList<>();

  /** For some states, other events that led to the same state. */
  private final Map<Integer, Path> otherPaths = new HashMap<>();

  private final ResultTable results = new ResultTable();
  private int[] mirrored = new int[0];

  LocalStates(RaftSimulation.Mistake mistake) {
    this.mistake = mistake;
  }

  int size() {
    return size;
  }

  long state(int id) {
    return states[id];
  }

  /** The number of the state in which a member is after a start. */
  int started(long state) {
    return add(state, null);
  }

  private int add(long state, @Nullable Path path) {
    Integer known = ids.putIfAbsent(state, size);
    if (known == null) {
      if (size > GroupState.MAX_LOCAL_STATE) {
        throw new AssertionError("the encoding of a group has no space for more states");
      }
      if (size == states.length) {
        states = Arrays.copyOf(states, 2 * size);
      }
      states[size] = state;
      paths.add(path);
      return size++;
    }
    if (path != null && !path.equals(paths.get(known))) {
      otherPaths.put(known, path);
    }
    return known;
  }

  /**
   * How a member in this state handles the events of a code.
   *
   * @return the different results that change something; see {@link #next} and {@link #response}
   */
  long[] results(int id, int code) {
    long key = (long) id << LocalEvent.CODE_BITS | code;
    long[] known = results.get(key);
    if (known == null) {
      known = compute(key);
      results.put(key, known);
    }
    return known;
  }

  static int next(long result) {
    return (int) result;
  }

  /** What {@link LocalRun#handle} returned. */
  static int response(long result) {
    return (int) (result >>> 32);
  }

  private long[] compute(long key) {
    int id = (int) (key >>> LocalEvent.CODE_BITS);
    return LocalEvent.decode((int) key & ((1 << LocalEvent.CODE_BITS) - 1)).stream()
        .mapToLong(event -> result(new Path(id, event)))
        .filter(result -> result != id)
        .distinct()
        .toArray();
  }

  private long result(Path path) {
    LocalRun run = repeat(paths.get(path.from()), path.from());
    long response = run.handle(path.event());
    return response << 32 | add(run.state(), path);
  }

  /** Runs a member until it has reached a state. */
  private LocalRun repeat(@Nullable Path last, int id) {
    Deque<LocalEvent> events = new ArrayDeque<>();
    int start = id;
    for (Path path = last; path != null; path = paths.get(start)) {
      events.push(path.event());
      start = path.from();
    }
    LocalRun run = new LocalRun(state(start), mistake);
    events.forEach(run::handle);
    if (run.state() != state(id)) {
      throw new AssertionError("the events " + events + " lead to another state");
    }
    return run;
  }

  /** The state in which the next and the previous member have exchanged their names. */
  int mirrored(int id) {
    if (id >= mirrored.length) {
      int before = mirrored.length;
      mirrored = Arrays.copyOf(mirrored, Math.max(1024, 2 * id));
      Arrays.fill(mirrored, before, mirrored.length, -1);
    }
    if (mirrored[id] < 0) {
      Path path = paths.get(id);
      Path other = path == null ? null : new Path(mirrored(path.from()), path.event().mirrored());
      mirrored[id] = add(LocalState.mirrored(state(id)), other);
    }
    return mirrored[id];
  }

  /**
   * Checks that the encoding of a state contains everything that matters. If two series of events
   * led to the same state, the member must handle all later events in the same way.
   *
   * @return the number of comparisons
   */
  int checkEncoding() {
    int compared = 0;
    for (long key : results.keys()) {
      int id = (int) (key >>> LocalEvent.CODE_BITS);
      Path other = otherPaths.get(id);
      if (other != null) {
        for (LocalEvent event : LocalEvent.decode((int) key & ((1 << LocalEvent.CODE_BITS) - 1))) {
          LocalRun run = repeat(other, id);
          long response = run.handle(event);
          long expected = result(new Path(id, event));
          if (expected != (response << 32 | add(run.state(), null))) {
            throw new AssertionError(other + " and " + paths.get(id) + " differ after " + event);
          }
          compared++;
        }
      }
    }
    return compared;
  }
}
