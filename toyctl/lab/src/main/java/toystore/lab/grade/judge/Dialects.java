package toystore.lab.grade.judge;

import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import toystore.lab.grade.judge.ShopReply.Found;
import toystore.lab.grade.judge.ShopReply.InStock;
import toystore.lab.grade.judge.ShopReply.Placed;
import toystore.lab.grade.judge.ShopReply.Refused;
import toystore.lab.grade.judge.ShopReply.Unreadable;

/**
 * Parses the HTTP answers of a graded store. It tolerates the common ways in which students deviate
 * from the format in their assignment, such as numbers sent as strings. These deviations are called
 * dialects.
 *
 * @param fields the JSON Pointer of each field that the store puts in a nonstandard location
 * @param notes receives a sentence for each dialect found in an answer
 * @param guesses receives the most likely JSON Pointer of each field that is not at its expected
 *     location
 */
public record Dialects(
    Map<AnswerField, String> fields,
    Consumer<String> notes,
    BiConsumer<AnswerField, String> guesses) {
  private static final JsonMapper JSON = new JsonMapper();
  private static final Pattern WHOLE = Pattern.compile("\\s*(-?[0-9]{1,18})(\\.0*)?\\s*");

  public ShopReply read(ShopRequest request, int status, String body) {
    if (status / 100 != 2) {
      return new Refused(isUnsure(status));
    }
    JsonNode whole = json(body);
    JsonNode data = whole;
    int depth = 0;
    for (; !hasError(data) && data.hasNonNull("data"); depth++) {
      data = data.path("data");
    }
    if (hasError(data)) {
      notes.accept("An error has the status 200.");
      return new Refused(isUnsure(data.path("error").path("code").asInt(0)));
    }
    ShopReply reply =
        switch (request) {
          case ShopRequest.ReadProduct(String name) -> product(new Answer(whole, data, name));
          case ShopRequest.Buy buy -> purchase(new Answer(whole, data, buy.name()));
          case ShopRequest.ReadOrder(long number) ->
              order(new Answer(whole, data, "{name}"), number);
        };
    if (reply.succeeded() && depth != 1) {
      notes.accept(
          depth == 0 ? "An answer has no field 'data'." : "An answer has 'data' inside 'data'.");
    }
    return reply;
  }

  /**
   * Returns whether an error status leaves the outcome of the request unknown. The statuses 502 to
   * 504 mean that a node behind the front end did not answer, and that node may still have executed
   * the request.
   */
  private static boolean isUnsure(int status) {
    return status >= 502 && status <= 504;
  }

  /**
   * Returns whether the JSON has a non-empty {@code error} field. Some stores always send that
   * field, and leave it empty on success.
   */
  private static boolean hasError(JsonNode data) {
    JsonNode error = data.path("error");
    return error.isString()
        ? !error.asString().isEmpty()
        : !error.isEmpty() || error.asBoolean(false);
  }

  /**
   * A parsed answer.
   *
   * @param whole the complete JSON body
   * @param data the payload, without any enclosing {@code data} objects
   * @param product the product name that replaces {@code {name}} in a JSON Pointer
   */
  private record Answer(JsonNode whole, JsonNode data, String product) {
    JsonNode at(String pointer) {
      return whole.at(pointer.replace("{name}", AnswerField.step(product).substring(1)));
    }
  }

  private ShopReply product(Answer answer) {
    Long quantity = number(value(answer, AnswerField.STOCK, answer.data.path("quantity")));
    // If the store's YAML file gives a JSON Pointer for the stock, do not require a field "name".
    // The product's name may then be an object key instead, as in /data/Tux/quantity.
    boolean described = fields.containsKey(AnswerField.STOCK);
    String name = answer.data.path("name").stringValue(null);
    if (quantity != null && name == null && !described) {
      guess(answer, AnswerField.STOCK);
    }
    JsonNode price = value(answer, AnswerField.PRICE, usualPrice(answer));
    boolean priced = !price.isMissingNode() && !price.isNull();
    if (quantity == null) {
      return lacks(answer, AnswerField.STOCK);
    }
    if (!priced) {
      guess(answer, AnswerField.PRICE);
    }
    return new InStock(quantity, name == null && described ? answer.product : name, priced);
  }

  /**
   * Returns the price from its default location, which is the payload's field {@code price}. If
   * that field is missing and the stock has a configured JSON Pointer, returns the field {@code
   * price} next to the stock.
   */
  private JsonNode usualPrice(Answer answer) {
    String stock = fields.get(AnswerField.STOCK);
    return stock == null || answer.data.has("price")
        ? answer.data.path("price")
        : answer.at(stock.substring(0, stock.lastIndexOf('/')) + "/price");
  }

  private ShopReply purchase(Answer answer) {
    JsonNode data = answer.data;
    Long number =
        number(value(answer, AnswerField.PLACED, data.isValueNode() ? data : orderNumber(data)));
    if (number == null) {
      return lacks(answer, AnswerField.PLACED);
    }
    if (number < 0) {
      notes.accept("A negative order number stands for a refusal.");
      return new Refused(false);
    }
    if (data.isValueNode()) {
      notes.accept("A purchase is answered with its number alone.");
    }
    return new Placed(number);
  }

  private ShopReply order(Answer answer, long asked) {
    Long number = number(value(answer, AnswerField.NUMBER, orderNumber(answer.data)));
    String name = value(answer, AnswerField.NAME, answer.data.path("name")).stringValue(null);
    Long quantity = number(value(answer, AnswerField.QUANTITY, answer.data.path("quantity")));
    if (quantity == null) {
      Unreadable noQuantity = lacks(answer, AnswerField.QUANTITY);
      return name == null ? lacks(answer, AnswerField.NAME) : noQuantity;
    }
    if (name == null || (number == null && fields.containsKey(AnswerField.NUMBER))) {
      return lacks(answer, name == null ? AnswerField.NAME : AnswerField.NUMBER);
    }
    return new Found(new ShopOrder(number == null ? asked : number, name, quantity));
  }

  private static JsonNode orderNumber(JsonNode data) {
    return data.path(data.has("order_number") ? "order_number" : "number");
  }

  private JsonNode value(Answer answer, AnswerField field, JsonNode usual) {
    String pointer = fields.get(field);
    return pointer == null ? usual : answer.at(pointer);
  }

  private Unreadable lacks(Answer answer, AnswerField field) {
    Unreadable reply = new Unreadable(fields.getOrDefault(field, field.usual));
    guess(answer, field);
    return reply;
  }

  private void guess(Answer answer, AnswerField field) {
    String product = Pattern.quote(AnswerField.step(answer.product)) + "(?=/|$)";
    field
        .guess(answer.whole)
        .ifPresent(pointer -> guesses.accept(field, pointer.replaceAll(product, "/{name}")));
  }

  private @Nullable Long number(JsonNode field) {
    Long number = whole(field.asString(""));
    if (number != null && field.isString()) {
      notes.accept("Numbers are sent as text.");
    }
    return number;
  }

  /** Parses an integer such as "3" or "3.0". Returns null if the text is not an integer. */
  static @Nullable Long whole(String text) {
    Matcher digits = WHOLE.matcher(text);
    return digits.matches() ? Long.valueOf(digits.group(1)) : null;
  }

  /** Parses JSON. Returns a {@link MissingNode} if the text is not valid JSON. */
  static JsonNode json(String text) {
    try {
      return JSON.readTree(text);
    } catch (JacksonException _) {
      return MissingNode.getInstance();
    }
  }
}
