package toystore.internal.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.internal.codec.CborRecord;
import toystore.internal.codec.CborWriter;
import toystore.internal.codec.RecordCodec;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.message.purchase.PurchaseRequest;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.step.BasketHold;
import toystore.tests.support.releases.Recording;

/** The classes of release c94a95a4 wrote {@code released.hex}. */
class ReleasedMessagesTest {
  @Test
  @DisplayName("Messages keep their released bytes and meaning")
  void keepsReleasedBytes() throws IOException {
    new Recording(getClass(), "released.hex").readAll(MessageCodec::fromCbor, MessageCodec::toCbor);
  }

  @Test
  @DisplayName("The answer that a purchase needs a customer travels as an undecided one")
  void needsCustomerKeepsItsEncoding() throws IOException {
    var answers = new PurchaseRequest.Answers(List.of(new PurchaseRequest.NeedsCustomer()));
    var released =
        new PurchaseRequest.Undecided("the product has a limit, so a purchase needs a customer");
    byte[] bytes = MessageCodec.toCbor(new PurchaseRequest.Answers(List.of(released)));

    assertThat(MessageCodec.toCbor(answers)).isEqualTo(bytes);
    assertThat(MessageCodec.fromCbor(bytes, PurchaseRequest.Answers.class)).isEqualTo(answers);
  }

  @Test
  @DisplayName("The answer that a basket is not in turn travels as an undecided one")
  void notInTurnKeepsItsEncoding() throws IOException {
    var answers = new BasketHold.Answers(1, 2, List.of(new BasketHold.NotInTurn()));
    var released = new BasketHold.Denied(new CheckoutAnswer.Undecided("a pool has got a queue"));
    byte[] bytes = CborWriter.bytes(new BasketHold.Answers(1, 2, List.of(released)));

    assertThat(MessageCodec.toCbor(answers)).isEqualTo(bytes);
    assertThat(MessageCodec.fromCbor(bytes, BasketHold.Answers.class)).isEqualTo(answers);
  }

  @Test
  @DisplayName("A message with an old form is also read as the plain array of its fields")
  void readsPlainForms() throws IOException {
    List<Object> messages =
        new ArrayList<>(
            new Recording(getClass(), "released.hex")
                .readAll(MessageCodec::fromCbor, MessageCodec::toCbor));
    messages.add(new PurchaseRequest.Answers(List.of(new PurchaseRequest.NeedsCustomer())));
    messages.add(new PurchaseRequest.Answers(List.of()));
    messages.add(new BasketHold.Answers(1, 2, List.of(new BasketHold.NotInTurn())));
    messages.add(new Hold.InDoubtBatch(List.of()));
    messages.add(new ProductReadRequest(List.of()));
    messages.add(new ProductReadRequest(List.of("Tux", "Fox")));
    messages.add(new ProductReadRequest.Answers(List.of()));

    for (Object message : messages) {
      if (message instanceof CborRecord) {
        byte[] plain = CborWriter.bytes(out -> RecordCodec.write(out, message));
        assertThat(MessageCodec.fromCbor(plain, message.getClass())).isEqualTo(message);
      }
    }
  }

  @Test
  @DisplayName("The answer to a poll is sent with its removed flag, and read with or without it")
  void removedFlagIsOptional() throws IOException {
    var answer = new TokenMessages.Answer("t", List.of());
    byte[] old = CborWriter.bytes(out -> out.array(3).flag(true).text("t").array(0));
    byte[] plain = CborWriter.bytes(out -> out.array(2).text("t").array(0));

    assertThat(MessageCodec.toCbor(answer)).isEqualTo(old);
    assertThat(MessageCodec.fromCbor(old, TokenMessages.Answer.class)).isEqualTo(answer);
    assertThat(MessageCodec.fromCbor(plain, TokenMessages.Answer.class)).isEqualTo(answer);
  }
}
