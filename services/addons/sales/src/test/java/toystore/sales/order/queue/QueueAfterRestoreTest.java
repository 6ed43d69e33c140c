package toystore.sales.order.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.journal.PoolDrawn;
import toystore.protocol.api.Draw;
import toystore.sales.order.queue.RandomHistory.Step;

/**
 * Holds histories with restores, paces, pauses and reopenings against a model of the queue: two
 * plain lists, which know only whether the pool was open when a checkout entered.
 *
 * <p>{@code -Dhistories=1000} lengthens the run.
 */
@Tag("slow")
class QueueAfterRestoreTest {
  private static final int STEPS = 60;

  @Test
  @DisplayName("After any restores, each opening draws those who came early, and the queue moves")
  void queueFollowsItsModel(@TempDir Path directory) throws IOException {
    List<Step> steps =
        Stream.of(Step.values())
            .filter(step -> step != Step.ENTER_AS_RELEASED && step != Step.CALL_OFF)
            .toList();
    RandomHistory.check(30, directory, steps, history -> new Model(history).run());
  }

  /** Among all steps, few histories reach an exchange while somebody waits. */
  @Test
  @DisplayName("An exchange keeps its seat in the hall, and takes no further one from the queue")
  void exchangesFollowTheModel(@TempDir Path directory) throws IOException {
    List<Step> steps =
        List.of(
            Step.UPGRADE,
            Step.OPEN,
            Step.RESTOCK,
            Step.CONFIRM,
            Step.PURCHASE,
            Step.EXCHANGE,
            Step.PACE,
            Step.RESTORE_CATALOG);
    RandomHistory.check(30, directory, steps, history -> new Model(history).run());
  }

  private static final class Model {
    private final RandomHistory history;
    private final PlayedCatalog.Row hall;
    private final List<CheckoutRow> placed = new ArrayList<>();
    private final List<CheckoutRow> early = new ArrayList<>();
    private long followed;

    /** The places of the last cancellation. In an exchange, the new checkout follows it. */
    private int returned;

    Model(RandomHistory history) {
      this.history = history;
      this.hall = history.catalog.hall;
    }

    void run() throws Exception {
      for (int i = 0; i < STEPS; i++) {
        var _ = history.next();
        followJournal();
        if (isOpen()) {
          assertThat(early).as("those whom the opening has not drawn").isEmpty();
          if (hall.onHand > 0 && history.random.nextBoolean()) {
            assertMoves();
          }
        }
      }
    }

    private boolean isOpen() {
      return hall.opensAtMs == null;
    }

    private List<CheckoutRow> fitting() {
      return placed.stream()
          .filter(each -> each.lines().getFirst().quantity() < RandomHistory.NEVER_FITS)
          .toList();
    }

    /** A free unit goes to the queue within the slowest pace, or else to whoever asks. */
    private void assertMoves() throws Exception {
      if (fitting().isEmpty()) {
        assertThat(history.decide(history.basket(1, false)))
            .isInstanceOf(CheckoutAnswer.Done.class);
        followJournal();
      } else {
        CheckoutRow first = fitting().getFirst();
        history.pass(Duration.ofSeconds(61));
        history.leader.settle();
        followJournal();
        assertThat(placed).as("those who still wait after a minute").doesNotContain(first);
      }
    }

    private void followJournal() {
      for (; followed < history.state().journal().count(); followed++) {
        follow(history.state().journal().entry(followed));
      }
    }

    private void follow(JournalEntry entry) {
      if (entry instanceof PoolDrawn(Draw draw, _)) {
        assertThat(isOpen()).as("a draw has an opening").isTrue();
        assertThat(draw.entries()).as("the entries of a draw").isEqualTo(early.size());
        early.sort(Comparator.comparing(c -> draw.lot(c.id().toString()), Arrays::compareUnsigned));
        placed.addAll(early);
        early.clear();
      } else if (entry instanceof CheckoutEntry.Waiting(_, CheckoutRow checkout)) {
        (isOpen() ? placed : early).add(checkout);
      } else if (entry instanceof OrderCancelled old) {
        returned = old.from().order().name().equals("Adult") ? old.cancellation().quantity() : 0;
      } else if (entry instanceof CheckoutEntry change) {
        long number = change.checkout().number();
        if (change.way().taken() > 0) {
          assertThat(early).as("those who await a draw during a turn").isEmpty();
          int kept = change.checkout().exchange() == null ? 0 : returned;
          if (change.checkout().lines().getFirst().quantity() > kept) {
            assertThat(fitting().stream().limit(1))
                .as("the first checkout that fits")
                .allMatch(first -> first.number() == number);
          }
        }
        placed.removeIf(each -> each.number() == number);
        early.removeIf(each -> each.number() == number);
      }
    }
  }
}
