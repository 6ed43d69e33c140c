package toystore.internal.message;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborDecoder;
import toystore.internal.codec.CborReader;
import toystore.internal.codec.CborValue;
import toystore.internal.codec.CborWriter;
import toystore.internal.codec.RecordCodec;
import toystore.internal.http.ShortProduct;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.message.purchase.PurchaseRequest;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.step.BasketHold;
import toystore.protocol.api.Price;

/**
 * Encodes and decodes the messages for which release 2.0.0 has a special encoding, the <em>old
 * form</em>. The usual encoding, the <em>plain form</em>, is an array of the record's fields. Nodes
 * send the old form and read both forms. So the next release can send the plain form, and the
 * release after that can delete this class.
 */
final class OldMessageForms {
  /**
   * The old form of {@link PurchaseRequest.NeedsCustomer}. Release 2.0.0 recognises it by this
   * exact text.
   */
  private static final PurchaseRequest.Answer NEEDS_CUSTOMER =
      new PurchaseRequest.Undecided("the product has a limit, so a purchase needs a customer");

  /**
   * The old form of {@link BasketHold.NotInTurn}. Release 2.0.0 recognises it by this exact text.
   */
  private static final BasketHold.Answer NOT_IN_TURN =
      new BasketHold.Denied(new CheckoutAnswer.Undecided("a pool has got a queue"));

  private static final Map<Class<?>, CborDecoder<?>> DECODERS =
      Map.of(
          PurchaseRequest.Answers.class,
          in -> new PurchaseRequest.Answers(in.list(OldMessageForms::readPurchase)),
          BasketHold.Answers.class,
          in ->
              replace(in.record(BasketHold.Answers.class), NOT_IN_TURN, new BasketHold.NotInTurn()),
          Hold.InDoubtBatch.class,
          in -> new Hold.InDoubtBatch(in.records(Hold.InDoubt.class)),
          ProductReadRequest.class,
          in -> new ProductReadRequest(in.list(CborReader::text)),
          ProductReadRequest.Answers.class,
          in -> new ProductReadRequest.Answers(in.list(OldMessageForms::readProduct)),
          ProductPageRequest.class,
          in -> in.array(2, i -> new ProductPageRequest(textOrNull(i), i.intNumber())));

  private OldMessageForms() {}

  /** Returns the old form of a message, or the message itself if it has none. */
  static CborValue toSend(CborValue message) {
    return switch (message) {
      case PurchaseRequest.Answers(var answers) ->
          out -> out.list(answers, OldMessageForms::writePurchase);
      case BasketHold.Answers answers -> replace(answers, new BasketHold.NotInTurn(), NOT_IN_TURN);
      case Hold.InDoubtBatch(var holds) -> out -> out.list(holds);
      case ProductReadRequest(var names) -> out -> out.list(names, CborWriter::text);
      case ProductReadRequest.Answers(var answers) ->
          out -> out.list(answers, OldMessageForms::writeProduct);
      case ProductPageRequest page ->
          out -> out.array(2).text(requireNonNullElse(page.after(), "")).number(page.limit());
      default -> message;
    };
  }

  /**
   * Decodes a message in its old form. Returns null if the bytes are not an old form of this type.
   * It is safe to try the old form first, because no bytes mean one thing in the old form and
   * another thing in the plain form.
   */
  static <T> @Nullable T read(byte[] bytes, Class<T> type) {
    CborDecoder<?> decoder = DECODERS.get(type);
    try {
      return decoder == null ? null : type.cast(CborReader.read(bytes, 0, decoder));
    } catch (IOException _) {
      return null;
    }
  }

  private static BasketHold.Answers replace(
      BasketHold.Answers batch, BasketHold.Answer from, BasketHold.Answer to) {
    return new BasketHold.Answers(
        batch.logTimeMs(),
        batch.followed(),
        batch.answers().stream().map(answer -> answer.equals(from) ? to : answer).toList());
  }

  private static void writePurchase(CborWriter out, PurchaseRequest.Answer answer) {
    RecordCodec.writeTagged(
        out, answer instanceof PurchaseRequest.NeedsCustomer ? NEEDS_CUSTOMER : answer);
  }

  private static PurchaseRequest.Answer readPurchase(CborReader in) throws IOException {
    PurchaseRequest.Answer answer = RecordCodec.readTagged(in, PurchaseRequest.Answer.class);
    return answer.equals(NEEDS_CUSTOMER) ? new PurchaseRequest.NeedsCustomer() : answer;
  }

  private static void writeProduct(CborWriter out, ProductReadRequest.Answer answer) {
    ShortProduct.Versioned product = answer.product();
    if (product == null) {
      out.array(2).number(0).array(2).flag(answer.cacheable());
      out.text(requireNonNullElse(answer.suggestion(), ""));
    } else {
      ShortProduct shown = product.product();
      out.array(2).number(product.retired() ? 2 : 1).array(5).flag(answer.cacheable());
      out.text(shown.name()).number(shown.price().cents()).number(shown.quantity());
      out.number(product.version());
    }
  }

  private static ProductReadRequest.Answer readProduct(CborReader in) throws IOException {
    return in.array(
        2,
        i ->
            switch (i.intNumber()) {
              case 0 ->
                  i.array(2, _ -> new ProductReadRequest.Answer(null, i.flag(), textOrNull(i)));
              case 1 -> i.array(5, fields -> readFound(fields, false));
              case 2 -> i.array(5, fields -> readFound(fields, true));
              default -> throw i.failure("the answer to a product read");
            });
  }

  private static ProductReadRequest.Answer readFound(CborReader in, boolean retired)
      throws IOException {
    boolean cacheable = in.flag();
    ShortProduct shown = new ShortProduct(in.text(), price(in), in.number());
    return new ProductReadRequest.Answer(
        new ShortProduct.Versioned(shown, in.number(), retired), cacheable, null);
  }

  private static Price price(CborReader in) throws IOException {
    try {
      return new Price(in.number());
    } catch (IllegalArgumentException e) {
      throw (IOException) in.failure("a price").initCause(e);
    }
  }

  /**
   * Reads a product name that can be null. The old forms encode null as an empty string, which is
   * unambiguous because no product has an empty name.
   */
  private static @Nullable String textOrNull(CborReader in) throws IOException {
    String text = in.text();
    return text.isEmpty() ? null : text;
  }
}
