package toystore.tests.support.models;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One state of a model that {@link BreadthFirstSearch} explores. A state must behave as if it were
 * immutable: no call of these methods may change the results of later calls.
 *
 * @param <S> the implementing class
 */
public interface ModelState<S extends ModelState<S>> {
  /**
   * Returns a number that identifies this state. The search treats states with equal keys as one
   * state, so two states may have the same key only if the same steps are possible from both.
   */
  long key();

  /** Describes the first invariant that this state violates, or returns null. */
  @Nullable String violation();

  /** Passes to the consumer each state that can follow in one step, always in the same order. */
  void successors(Consumer<S> each);

  /**
   * Describes the step that leads to a successor.
   *
   * @param index the index of the successor in the order of {@link #successors}, from 0
   */
  String describeStep(int index);
}
