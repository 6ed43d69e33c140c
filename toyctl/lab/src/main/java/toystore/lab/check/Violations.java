package toystore.lab.check;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The number of violations of the store's promises that the checkers have found, and descriptions
 * of the first violations. The descriptions of lost orders are listed before all others.
 */
public final class Violations {
  private static final int KEPT = 50;

  private final List<String> losses = new ArrayList<>();
  private final List<String> others = new ArrayList<>();
  private long count;

  public synchronized void add(String description) {
    add(others, description);
  }

  /**
   * Adds a violation that is a lost order. Its description goes into a separate list, because each
   * list has a limited length. Losses are found only at the end of a check, when earlier violations
   * may already have filled the list {@code others}.
   */
  synchronized void addLoss(String description) {
    add(losses, description);
  }

  private void add(List<String> descriptions, String description) {
    count++;
    if (descriptions.size() < KEPT) {
      descriptions.add(description);
    }
  }

  public synchronized long count() {
    return count;
  }

  /** Returns the descriptions of the first violations. */
  public synchronized List<String> first() {
    return Stream.concat(losses.stream(), others.stream()).limit(KEPT).toList();
  }
}
