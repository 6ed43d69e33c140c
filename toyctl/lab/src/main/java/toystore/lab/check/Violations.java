package toystore.lab.check;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The number of violations that the checkers have found, and descriptions of the first violations.
 * Lost orders are described before all other violations.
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
   * Adds a lost order. A loss is found last, at the end of a check, when many clients may already
   * have reported what they noticed of the loss.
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

  /** The descriptions of the first violations. */
  public synchronized List<String> first() {
    return Stream.concat(losses.stream(), others.stream()).limit(KEPT).toList();
  }
}
