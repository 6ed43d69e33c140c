package toystore.protocol.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.protocol.api.Price;
import toystore.protocol.api.Product;

/** The classes of release c94a95a4 wrote {@code released.hex} from these values, one a line. */
class ReleasedMessagesTest {
  private static final UUID A = UUID.fromString("01a216e7-597e-7001-8203-040506070809");
  private static final UUID B = UUID.fromString("f1a216e7-597e-7001-8203-0405060708ff");
  private static final String NAME = "Bär, \"🧸\"";
  private static final long NOW = 1_800_000_000_000L;

  private static final Hold.Report REPORT =
      new Hold.Report(List.of(new Hold.Settled(A, -1)), List.of(B));
  private static final Product PRODUCT = new Product(NAME, new Price(1599), 3);
  private static final List<Object> MESSAGES =
      List.of(
          new PurchaseRequest.Batch(900, List.of(new PurchaseRequest(A, NAME, 70_000))),
          new PurchaseRequest.Answers(
              List.of(
                  new PurchaseRequest.Placed(1, 2, true),
                  new PurchaseRequest.OutOfStock(3),
                  new PurchaseRequest.UnknownProduct(),
                  new PurchaseRequest.OrderIdReused(4),
                  new PurchaseRequest.Undecided("why"))),
          new Hold.Batch(List.of(new Hold(A, NAME, 1, B), new Hold(B, NAME, 2, null)), REPORT),
          REPORT,
          new Hold.Answers(
              NOW,
              List.of(
                  new Hold.Granted(1, 2),
                  new Hold.InsufficientStock(3),
                  new Hold.NoSuchProduct(),
                  new Hold.AlreadyEnded())),
          new Hold.InDoubtBatch(List.of(new Hold.InDoubt(A, B), new Hold.InDoubt(B, null))),
          new OrdersSince(7),
          new OrdersSince.Page(List.of(new OrdersSince.Sale(1, A, NAME, 2, 3, 4)), 5),
          new ProductReadRequest(List.of(NAME, "Tux")),
          new ProductReadRequest.Answers(
              List.of(
                  new ProductReadRequest.Answer(null, true, null),
                  new ProductReadRequest.Answer(null, false, "Tux"),
                  new ProductReadRequest.Answer(
                      new Product.Versioned(PRODUCT, 4, false), true, null),
                  new ProductReadRequest.Answer(
                      new Product.Versioned(PRODUCT, 5, true), false, null))),
          new ProductPageRequest(null, 1),
          new ProductPageRequest(NAME, 2),
          new ProductChanges(
              A,
              "ada",
              List.of(new ProductChanges.Change(ProductChanges.Action.PRICE, NAME, 1, 2))),
          new CacheLeaseMessages.Renewal(A, "url", null),
          new CacheLeaseMessages.Renewal(A, "url", B),
          new CacheLeaseMessages.Grant(1, true, A),
          new CacheLeaseMessages.Invalidation(A, List.of(NAME)),
          new CacheLeaseMessages.Return(A));

  private static List<byte[]> encoded() {
    return Stream.concat(MESSAGES.stream(), Stream.of(new CacheLeaseMessages.InvalidationAck()))
        .map(MessageCodec::toCbor)
        .toList();
  }

  @Test
  @DisplayName("Released messages keep their meaning")
  void readsReleasedBytes() throws IOException {
    for (Object message : MESSAGES) {
      assertThat(MessageCodec.fromCbor(MessageCodec.toCbor(message), message.getClass()))
          .isEqualTo(message);
    }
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
  @DisplayName("Messages have the released bytes")
  void writesReleasedBytes() throws IOException {
    try (InputStream in = requireNonNull(getClass().getResourceAsStream("released.hex"))) {
      assertThat(encoded().stream().map(HexFormat.of()::formatHex))
          .containsExactlyElementsOf(new String(in.readAllBytes(), UTF_8).lines().toList());
    }
  }
}
