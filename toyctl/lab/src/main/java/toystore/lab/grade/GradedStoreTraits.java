package toystore.lab.grade;

import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.jspecify.annotations.Nullable;

/**
 * The facts that the grader has learned about a store during one run. All test stages use the same
 * instance, so that later stages need not discover these facts again.
 */
final class GradedStoreTraits {
  /**
   * The notes for the report, without duplicates. They describe, for example, tolerated deviations
   * in the store's answers and checks that could not be made.
   */
  final Set<String> notes = new CopyOnWriteArraySet<>();

  /** Whether purchases are sent as a form, and not as JSON. */
  volatile boolean takesForms;

  /** Whether any purchase has succeeded. Once this is true, {@link #takesForms} does not change. */
  volatile boolean hasSold;

  /**
   * The reason why the store failed before its first sale, or null. If it is set, the remaining
   * stages are skipped, because they would fail in the same way.
   */
  volatile @Nullable String cannotSell;

  /**
   * Whether the stored orders of some replica were still unreadable after the grader had waited for
   * its full time limit.
   */
  volatile boolean ordersUnreadable;

  /**
   * Whether the replicas still had different orders at the start of a stage, after the grader had
   * waited for its full time limit. If so, later stages wait only briefly at their start for the
   * replicas to agree.
   */
  volatile boolean differsAtStart;
}
