package toystore.internal.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.dataformat.cbor.CBORFactory;
import tools.jackson.dataformat.cbor.CBORMapper;
import tools.jackson.dataformat.cbor.CBORWriteFeature;
import toystore.internal.codec.CborReader;
import toystore.internal.codec.CborValue;
import toystore.internal.codec.CborWriter;
import toystore.internal.http.InputLimits;
import toystore.internal.http.ShortProduct;
import toystore.internal.message.purchase.PurchaseRequest;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.order.OrdersSince;
import toystore.internal.text.ProductName;
import toystore.protocol.api.ChangedProduct;
import toystore.protocol.api.Price;

class MessageCodecTest {
  private static final UUID ID = UUID.fromString("01a216e7-597e-7001-8203-040506070809");

  private final long seed = Long.getLong("seed", System.nanoTime());
  private final Random random = new Random(seed);

  private UUID id() {
    return new UUID(random.nextLong(), random.nextLong());
  }

  /** A random number of any magnitude; small numbers are frequent. */
  private long number() {
    return random.nextLong() >>> (1 + random.nextInt(63));
  }

  private String text() {
    StringBuilder text = new StringBuilder();
    for (int length = random.nextInt(70); length > 0; length--) {
      text.appendCodePoint("aé€\uD83E\uDDF8".codePointAt(random.nextInt(4)));
    }
    return text.toString();
  }

  private PurchaseRequest.Batch purchases() {
    List<PurchaseRequest> purchases = new ArrayList<>();
    for (int left = random.nextInt(40); left > 0; left--) {
      purchases.add(new PurchaseRequest(id(), text(), random.nextInt()));
    }
    return new PurchaseRequest.Batch(number(), purchases);
  }

  private List<UUID> ids() {
    return random.ints(random.nextInt(30)).mapToObj(i -> id()).toList();
  }

  private List<Hold.Settled> settled() {
    return ids().stream().map(id -> new Hold.Settled(id, number())).toList();
  }

  private Hold.Batch holds() {
    List<Hold> holds = new ArrayList<>();
    for (int left = random.nextInt(40); left > 0; left--) {
      holds.add(new Hold(id(), text(), random.nextInt(), random.nextBoolean() ? id() : null));
    }
    return new Hold.Batch(holds, new Hold.Report(settled(), ids()));
  }

  private ProductReadRequest.Answer noAnswer() {
    return new ProductReadRequest.Answer(
        null, random.nextBoolean(), random.nextBoolean() ? null : "Tux");
  }

  private ProductReadRequest.Answer answer() {
    Price price = new Price(random.nextLong(Price.MAX_CENTS + 1));
    return new ProductReadRequest.Answer(
        new ShortProduct.Versioned(
            new ShortProduct(text(), price, number()), number(), random.nextBoolean()),
        random.nextBoolean(),
        null);
  }

  private CborValue message() {
    return switch (random.nextInt(12)) {
      case 0 -> purchases();
      case 1 ->
          new PurchaseRequest.Answers(
              List.of(
                  new PurchaseRequest.Placed(number(), number(), random.nextBoolean(), null),
                  new PurchaseRequest.OutOfStock(number(), null),
                  new PurchaseRequest.UnknownProduct(),
                  new PurchaseRequest.OrderIdReused(number()),
                  new PurchaseRequest.Undecided(text())));
      case 2 -> holds();
      case 3 ->
          new Hold.Answers(
              number(),
              List.of(
                  new Hold.Granted(number(), number()),
                  new Hold.InsufficientStock(number(), false),
                  new Hold.NoSuchProduct(),
                  new Hold.AlreadyEnded()));
      case 4 -> new CacheLeaseMessages.Invalidation(id(), List.of(text(), text()));
      case 5 -> new CacheLeaseMessages.Renewal(id(), text(), random.nextBoolean() ? id() : null);
      case 6 -> new CacheLeaseMessages.Grant(number(), random.nextBoolean(), id());
      case 7 -> new ProductReadRequest(List.of(text(), text(), text()));
      case 8 -> new ProductReadRequest.Answers(List.of(noAnswer(), answer(), noAnswer(), answer()));
      case 9 -> new ProductPageRequest(random.nextBoolean() ? null : "Tux", random.nextInt());
      case 10 ->
          new OrdersSince.Page(
              List.of(
                  new OrdersSince.Sale(
                      number(), id(), text(), random.nextInt(), number(), number())),
              number());
      default ->
          new Hold.InDoubtBatch(
              List.of(new Hold.InDoubt(id(), null), new Hold.InDoubt(id(), id())));
    };
  }

  @Test
  @DisplayName("Changes of products and their result are encoded and decoded")
  void productChangesAreEncodedAndDecoded() throws IOException {
    ProductChanges changes =
        new ProductChanges(
            id(),
            "ada",
            Stream.of(ProductChanges.Action.values())
                .map(action -> new ProductChanges.Change(action, text(), number(), number()))
                .toList(),
            null);
    assertThat(MessageCodec.fromCbor(MessageCodec.toCbor(changes), ProductChanges.class))
        .isEqualTo(changes);
    ProductChanges.Changed changed =
        new ProductChanges.Changed(
            List.of(new ChangedProduct("Tux", new Price(1250), 3, number(), true)));
    assertThat(MessageCodec.fromCbor(MessageCodec.toCbor(changed), ProductChanges.Changed.class))
        .isEqualTo(changed);
  }

  @Test
  @DisplayName("The longest page of orders fits in a frame")
  void longestPageOfOrdersFitsInAFrame() {
    OrdersSince.Sale longest =
        new OrdersSince.Sale(
            Long.MAX_VALUE,
            id(),
            "\uD83E\uDDF8".repeat(ProductName.MAX_LENGTH),
            InputLimits.MAX_QUANTITY,
            Long.MAX_VALUE,
            Long.MAX_VALUE);
    OrdersSince.Page page =
        new OrdersSince.Page(Collections.nCopies(OrdersSince.MAX_SALES, longest), Long.MAX_VALUE);
    // The remaining 10,000 bytes are for the head of the frame, or for the head of the log entry
    // with which the catalog accounts for the orders.
    assertThat(MessageCodec.toCbor(page)).hasSizeLessThan(MessageFrames.MAX_BYTES - 10_000);
  }

  @Test
  @DisplayName("Random messages are decoded to the same messages after encoding")
  void messagesSurviveEncoding() throws IOException {
    for (int i = 0; i < 2_000; i++) {
      CborValue message = message();
      assertThat(MessageCodec.fromCbor(MessageCodec.toCbor(message), message.getClass()))
          .as("seed %d, message %d", seed, i)
          .isEqualTo(message);
    }
  }

  @Test
  @DisplayName("Another CBOR library reads the messages")
  void otherCborReadersUnderstandMessages() throws IOException {
    PurchaseRequest purchase = new PurchaseRequest(ID, "Tux", 70_000);
    byte[] bytes =
        MessageCodec.toCbor(new PurchaseRequest.Batch(5_000_000_000L, List.of(purchase)));

    var tree = new CBORMapper().readTree(bytes);
    assertThat(tree.at("/0").asLong()).isEqualTo(5_000_000_000L);
    assertThat(HexFormat.of().formatHex(tree.at("/1/0/0").binaryValue()))
        .isEqualTo(ID.toString().replace("-", ""));
    assertThat(tree.at("/1/0/1").asString()).isEqualTo("Tux");
    assertThat(tree.at("/1/0/2").asInt()).isEqualTo(70_000);
  }

  @ParameterizedTest
  @DisplayName("Numbers have their shortest encoding")
  @ValueSource(
      longs = {
        0,
        23,
        24,
        255,
        256,
        65_535,
        65_536,
        0xffff_ffffL,
        0x1_0000_0000L,
        Long.MAX_VALUE,
        -1,
        -24,
        -25,
        -256,
        -257,
        Long.MIN_VALUE
      })
  void numbersHaveShortestEncoding(long value) throws IOException {
    byte[] bytes = CborWriter.bytes(out -> out.number(value));

    assertThat(bytes).isEqualTo(new CBORMapper().writeValueAsBytes(value));
    assertThat(CborReader.<Long>read(bytes, 0, CborReader::number)).isEqualTo(value);
  }

  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  record ArrayRow(List<Integer> numbers, BigDecimal amount) {}

  @Test
  @DisplayName("Jackson writes a record of the shape of an array with the bytes that replicas hash")
  void arrayRecordKeepsItsBytes() throws IOException {
    ArrayRow row = new ArrayRow(List.of(1, 2), new BigDecimal("-184467440737095516.17"));
    byte[] stored = HexFormat.of().parseHex("9f820102c48221c349010000000000000001ff");

    assertThat(MessageCodec.toCbor(row)).isEqualTo(stored);
    assertThat(MessageCodec.fromCbor(stored, ArrayRow.class)).isEqualTo(row);
  }

  /** Older versions encoded messages with Jackson, which writes arrays of indefinite length. */
  @Test
  @DisplayName("Arrays of indefinite length are read")
  void indefiniteArraysAreRead() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    CBORFactory factory =
        CBORFactory.builder().disable(CBORWriteFeature.WRITE_MINIMAL_INTS).build();
    try (JsonGenerator out = factory.createGenerator(ObjectWriteContext.empty(), bytes)) {
      out.writeStartArray();
      out.writeNumber(100L);
      out.writeStartArray();
      out.writeStartArray();
      out.writeBinary(HexFormat.of().parseHex(ID.toString().replace("-", "")));
      out.writeString("Tux");
      out.writeNumber(3);
      out.writeEndArray();
      out.writeEndArray();
      out.writeEndArray();
    }

    assertThat(MessageCodec.fromCbor(bytes.toByteArray(), PurchaseRequest.Batch.class))
        .isEqualTo(new PurchaseRequest.Batch(100, List.of(new PurchaseRequest(ID, "Tux", 3))));
  }

  @Test
  @DisplayName("A truncated message, or one with extra bytes, is rejected")
  void truncatedOrExtendedMessageIsRejected() {
    for (int i = 0; i < 20; i++) {
      CborValue message = message();
      byte[] whole = MessageCodec.toCbor(message);
      for (int length = 0; length <= whole.length + 1; length++) {
        if (length != whole.length) {
          byte[] other = Arrays.copyOf(whole, length);
          assertThatThrownBy(() -> MessageCodec.fromCbor(other, message.getClass()))
              .as("seed %d, message %d, %d of %d bytes", seed, i, length, whole.length)
              .isInstanceOf(IOException.class);
        }
      }
    }
  }

  @Test
  @DisplayName("Decoding damaged bytes gives a message or an IOException")
  void damageGivesAnIoException() {
    for (int i = 0; i < 20_000; i++) {
      CborValue message = message();
      byte[] bytes = MessageCodec.toCbor(message);
      for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      }
      try {
        assertThat(MessageCodec.fromCbor(bytes, message.getClass()))
            .isInstanceOf(message.getClass());
      } catch (IOException e) {
        assertThat(e).hasMessageStartingWith("invalid CBOR");
      } catch (RuntimeException | Error e) {
        throw new AssertionError("seed " + seed + ", message " + i, e);
      }
    }
  }

  /** The claimed number of elements must not determine how much memory is allocated. */
  @Test
  @DisplayName("A list that claims more elements than there are bytes is rejected")
  void listLongerThanMessageIsRejected() {
    byte[] bytes = HexFormat.of().parseHex("82" + "01" + "9a7fffffff");

    assertThatThrownBy(() -> MessageCodec.fromCbor(bytes, PurchaseRequest.Batch.class))
        .isInstanceOf(IOException.class);
  }

  @ParameterizedTest
  @DisplayName("Valid CBOR with an unexpected structure is rejected")
  @ValueSource(
      strings = {
        "a0", // a map
        "83010101", // too many elements
        "8101", // too few
        "820180" + "00", // one byte more
        "821bffffffffffffffff80", // 64 bits
        "8201818450000102030405060708090a0b0c0d0e0f6354757801", // four elements announced
        "820181834f000102030405060708090a0b0c0d0e6354757801", // an id of 15 bytes
        "820181835000010203040506070809"
            + "0a0b0c0d0e0f"
            + "7f635475"
            + "78ff01", // a text in parts
        "820181" + "8350000102030405060708090a0b0c0d0e0f635475781b0000000100000000", // too large
        "82f580", // true for a number
        "8201f6" // null for a list
      })
  void otherStructureIsRejected(String hex) {
    assertThatThrownBy(
            () -> MessageCodec.fromCbor(HexFormat.of().parseHex(hex), PurchaseRequest.Batch.class))
        .isInstanceOf(IOException.class);
  }
}
