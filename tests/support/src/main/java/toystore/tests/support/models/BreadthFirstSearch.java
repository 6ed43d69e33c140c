package toystore.tests.support.models;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Explores all states that a model can reach, breadth first and each state once. The search ends at
 * the first state that violates an invariant. Because the search is breadth first, no shorter
 * sequence of steps leads to a violation.
 *
 * <p>The search keeps a complete state in memory only until it has explored the state. Afterwards
 * it keeps only the state's {@link ModelState#key}, the number of its predecessor, and the index of
 * the step that led to it. To report a violation, the search replays these steps from the start
 * state.
 *
 * @param <S> the class of the states
 */
public final class BreadthFirstSearch<S extends ModelState<S>> {
  /**
   * The result of a search.
   *
   * @param states the number of states that were found
   * @param violation a text that lists the steps from the start state to a violation, one step per
   *     line, and then describes the violation; null if no state violates an invariant
   */
  public record Result(int states, @Nullable String violation) {}

  private final S start;
  private final LongHashSet seen = new LongHashSet();
  private final Queue<S> frontier = new ArrayDeque<>();

  // States are numbered in the order of their discovery. For state n, predecessors[n] is the number
  // of the state from which the search reached it, and indexes[n] is the index of state n among the
  // successors of that state.
  private int[] predecessors = new int[1 << 16];
  private int[] indexes = new int[1 << 16];

  private BreadthFirstSearch(S start) {
    this.start = start;
  }

  /** Explores all states that can be reached from a start state. */
  public static <S extends ModelState<S>> Result explore(S start) {
    return explore(start, state -> {});
  }

  /**
   * Explores all states that can be reached from a start state.
   *
   * @param visitor receives each state that violates no invariant
   */
  public static <S extends ModelState<S>> Result explore(S start, Consumer<? super S> visitor) {
    return new BreadthFirstSearch<>(start).run(visitor);
  }

  private Result run(Consumer<? super S> visitor) {
    add(start, -1, -1);
    for (int number = 0; !frontier.isEmpty(); number++) {
      S state = frontier.remove();
      String violation = state.violation();
      if (violation != null) {
        return new Result(seen.size(), trace(number) + "=> " + violation);
      }
      visitor.accept(state);
      state.successors(new Adder(number));
    }
    return new Result(seen.size(), null);
  }

  /**
   * Receives the successors of one state and adds them to the search. It gives each successor its
   * index: 0 for the first successor of this state, 1 for the second, and so on.
   */
  private final class Adder implements Consumer<S> {
    private final int predecessor;
    private int index;

    Adder(int predecessor) {
      this.predecessor = predecessor;
    }

    @Override
    public void accept(S successor) {
      add(successor, predecessor, index++);
    }
  }

  private void add(S state, int predecessor, int index) {
    int number = seen.size();
    if (!seen.add(state.key())) {
      return;
    }
    if (number == predecessors.length) {
      predecessors = Arrays.copyOf(predecessors, number * 2);
      indexes = Arrays.copyOf(indexes, number * 2);
    }
    predecessors[number] = predecessor;
    indexes[number] = index;
    frontier.add(state);
  }

  /** Describes the steps that lead to a state, with one step on each line. */
  private String trace(int end) {
    Deque<Integer> path = new ArrayDeque<>();
    for (int number = end; number > 0; number = predecessors[number]) {
      path.push(indexes[number]);
    }
    StringBuilder trace = new StringBuilder();
    S state = start;
    for (int index : path) {
      trace.append(state.describeStep(index)).append('\n');
      List<S> successors = new ArrayList<>();
      state.successors(successors::add);
      state = successors.get(index);
    }
    return trace.toString();
  }
}
