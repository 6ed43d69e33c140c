package toystore.lab.grade.judge;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import toystore.lab.grade.judge.ShopReply.Found;
import toystore.lab.grade.judge.ShopReply.InStock;
import toystore.lab.grade.judge.ShopReply.Placed;
import toystore.lab.grade.judge.ShopReply.Refused;
import toystore.lab.grade.judge.ShopReply.Unreadable;

/**
 * Reads answers in the dialects that students write.
 *
 * @param notes gets a sentence for each dialect in an answer
 */
public record Dialects(Consumer<String> notes) {
  private static final ObjectReader JSON =
      new JsonMapper().reader().with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
  private static final Pattern WHOLE = Pattern.compile("\\s*(-?[0-9]{1,18})(\\.0*)?\\s*");

  public ShopReply read(ShopRequest request, int status, String body) {
    if (status / 100 != 2) {
      return new Refused(isUnsure(status));
    }
    JsonNode data = json(body);
    int depth = 0;
    for (; !hasError(data) && data.hasNonNull("data"); depth++) {
      data = data.path("data");
    }
    if (hasError(data)) {
      notes.accept("An error has the status 200.");
      return new Refused(isUnsure(data.path("error").path("code").asInt()));
    }
    ShopReply reply =
        switch (request) {
          case ShopRequest.ReadProduct _ -> product(data);
          case ShopRequest.Buy _ -> purchase(data);
          case ShopRequest.ReadOrder(long number) -> order(data, number);
        };
    if (reply.succeeded() && depth != 1) {
      notes.accept(
          depth == 0 ? "An answer has no field 'data'." : "An answer has 'data' inside 'data'.");
    }
    return reply;
  }

  /** These statuses say that another node has not answered, which may have acted. */
  private static boolean isUnsure(int status) {
    return status >= 502 && status <= 504;
  }

  /** Some stores always send the field, and leave it empty after a success. */
  private static boolean hasError(JsonNode data) {
    JsonNode error = data.path("error");
    return error.isTextual() ? !error.asText().isEmpty() : !error.isEmpty() || error.asBoolean();
  }

  private ShopReply product(JsonNode data) {
    Long quantity = number(data.path("quantity"));
    return quantity == null
        ? new Unreadable("quantity")
        : new InStock(quantity, data.path("name").textValue(), data.hasNonNull("price"));
  }

  private ShopReply purchase(JsonNode data) {
    Long number = data.isValueNode() ? number(data) : orderNumber(data);
    if (number == null) {
      return new Unreadable("order_number");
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

  private ShopReply order(JsonNode data, long asked) {
    Long number = orderNumber(data);
    String name = data.path("name").textValue();
    Long quantity = number(data.path("quantity"));
    return name == null || quantity == null
        ? new Unreadable(name == null ? "name" : "quantity")
        : new Found(new ShopOrder(number == null ? asked : number, name, quantity));
  }

  private @Nullable Long orderNumber(JsonNode data) {
    return number(data.path(data.has("order_number") ? "order_number" : "number"));
  }

  private @Nullable Long number(JsonNode field) {
    Long number = whole(field.asText());
    if (number != null && field.isTextual()) {
      notes.accept("Numbers are sent as text.");
    }
    return number;
  }

  /** The whole number in a text such as "3" or "3.0", or null. */
  static @Nullable Long whole(String text) {
    Matcher digits = WHOLE.matcher(text);
    return digits.matches() ? Long.valueOf(digits.group(1)) : null;
  }

  /** The value in a text, or a missing node if the text is not JSON. */
  static JsonNode json(String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException _) {
      return MissingNode.getInstance();
    }
  }
}
