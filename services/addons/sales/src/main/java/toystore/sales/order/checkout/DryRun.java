package toystore.sales.order.checkout;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.step.CheckoutStep;
import toystore.order.journal.JournalWriter;

/**
 * Runs the {@link CheckoutRules} without a log entry, and gives up as soon as they do more than
 * read the journal.
 *
 * <p>The leader does this for requests about existing checkouts, while no log entry is being
 * applied. It proposes an entry only if the rules would add a journal record.
 */
final class DryRun implements JournalWriter.Orders {
  private boolean needsEntry;

  private DryRun() {}

  /**
   * Returns the answers that a log entry with these steps would give at the log time {@code
   * timeMs}.
   *
   * @return null if the entry could change anything
   */
  static @Nullable List<CheckoutAnswer> answers(
      CheckoutBook book, List<CheckoutStep> steps, long timeMs) {
    DryRun run = new DryRun();
    CheckoutRules rules =
        new CheckoutRules(
            book, new JournalWriter(book.journal(), run, new JournalRecord.Stamp(0, timeMs, 0)));
    List<CheckoutAnswer> answers = new ArrayList<>(steps.size());
    for (CheckoutStep step : steps) {
      answers.add(rules.decide(step));
      if (run.needsEntry) {
        return null;
      }
    }
    return answers;
  }

  /**
   * Marks the dry run as failed, because the rules have accessed the orders. The run's answers are
   * discarded, so {@code result} can be any value.
   */
  private <T> T giveUp(T result) {
    needsEntry = true;
    return result;
  }

  @Override
  public long nextNumber() {
    return giveUp(0L);
  }

  @Override
  public boolean hasOrder(UUID orderId) {
    return giveUp(true);
  }

  @Override
  public boolean isOutdated(UUID orderId) {
    return giveUp(true);
  }

  @Override
  public boolean isVoid(UUID holdId, long askedAtMs) {
    return giveUp(true);
  }

  @Override
  public void append(JournalRecord record) {
    needsEntry = true;
  }
}
