package toystore.sales.order.log;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.internal.id.OrderProof;
import toystore.internal.stored.calloff.CallOffChoices;
import toystore.internal.stored.calloff.CallOffChoices.Choice;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.journal.PoolCalledOff;
import toystore.order.log.ReleasedOrderBytesTest;
import toystore.tests.support.releases.Recording;

/** Each file has the commands, records and messages that one release has added. */
class ReleasedSalesBytesTest {
  private List<JournalEntry> assertKept(String file) throws IOException {
    return ReleasedOrderBytesTest.assertKept(new Recording(getClass(), file));
  }

  @Test
  @DisplayName("Tickets and refunds have the bytes of release 1.2.0")
  void keepsTickets() throws IOException {
    assertKept("released-tickets.txt");
  }

  @Test
  @DisplayName(
      "Changes of tickets that are repeated after a restore have the bytes of release 2.1.0")
  void keepsRepeatedTickets() throws IOException {
    assertKept("released-repeated-tickets.txt");
  }

  @Test
  @DisplayName("The unit of the currency and the parts by card have the bytes of release 2.1.0")
  void keepsUnitsAndPartsByCard() throws IOException {
    var refund = (OrderCancelled) assertKept("released-tills.txt").getFirst();

    assertThat(refund.from().currencyUnit()).isEqualTo(100);
  }

  @Test
  @DisplayName("An undo that names its admission has the bytes of release 2.1.0")
  void keepsNamedUndos() throws IOException {
    assertKept("released-undos.txt");
  }

  @Test
  @DisplayName("Exchanges and call-offs have the bytes of release 1.3.0")
  void keepsSeasons() throws IOException {
    CallOffChoices choices = ((PoolCalledOff) assertKept("released-seasons.txt").get(3)).choices();

    assertThat(choices.named())
        .map(CallOffChoices.Named::choice)
        .containsExactly(Choice.each(250), Choice.CANCEL);
    assertThat(choices.others()).isEqualTo(Choice.FAIR_SHARE);
  }

  @Test
  @DisplayName("Refunds in parts and proofs have the bytes of release 1.4.0")
  void keepsRefundsInParts() throws IOException {
    List<JournalEntry> parts = assertKept("released-refunds.txt");

    var first = (OrderCancelled) parts.getFirst();
    assertThat(requireNonNull(first.refund()).nextPart("owed", 300))
        .isEqualTo(((OrderCancelled) parts.getLast()).refund());
    assertThat(OrderProof.ofHold(first.from().order().holdId()))
        .as("the proof in the file's messages")
        .isEqualTo("574a942f7fd64829");
  }

  @Test
  @DisplayName("A stop of sales and an accepted loss have the bytes of release 2.0.0")
  void keepsLosses() throws IOException {
    assertThat(assertKept("released-losses.txt")).hasSize(2);
  }
}
