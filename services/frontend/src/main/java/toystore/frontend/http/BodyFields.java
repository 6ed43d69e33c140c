package toystore.frontend.http;

import io.helidon.webserver.http.ServerRequest;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiProblem;
import toystore.internal.http.InputLimits;
import toystore.internal.stored.checkout.PaidBy;
import toystore.internal.text.Spelling;
import toystore.node.http.RequestBody;
import toystore.node.http.RequestParameters;

/**
 * Reads and validates the fields of a JSON object in a request body. Each method rejects an invalid
 * value with status 400.
 */
public record BodyFields(JsonNode object) {
  /**
   * Receives and parses a request body, which may contain only the fields in {@code known}. An
   * empty body is treated as an empty object.
   */
  public static BodyFields read(ServerRequest request, int maxBytes, String... known) {
    return parse(receive(request, maxBytes), known);
  }

  /**
   * Receives the bytes of a body, and blocks until the client has sent them. This is the first step
   * of {@link #read}.
   */
  public static byte[] receive(ServerRequest request, int maxBytes) {
    RequestParameters.allowOnly(request);
    return RequestBody.readJsonOrNothing(request, maxBytes);
  }

  /** Parses the bytes that {@link #receive} returned. This is the second step of {@link #read}. */
  public static BodyFields parse(byte[] bytes, String... known) {
    return bytes.length == 0
        ? new BodyFields(JsonNodeFactory.instance.objectNode())
        : ParsedBody.of(bytes).fields(known);
  }

  public static BodyFields of(JsonNode node, String what, String... known) {
    if (!node.isObject()) {
      throw ApiException.badRequest(what + " must be a JSON object");
    }
    List<String> names = List.of(known);
    for (Map.Entry<String, JsonNode> field : node.properties()) {
      if (!names.contains(field.getKey())) {
        String help =
            names.isEmpty()
                ? "it takes none"
                : "known are " + String.join(", ", new TreeSet<>(names));
        throw unknown(field.getKey(), names, _ -> what + " has an unknown field; " + help);
      }
    }
    return new BodyFields(node);
  }

  /**
   * Returns the error for an unknown field. The error suggests a known field with a similar name,
   * if there is one.
   *
   * @param message builds the error message from the field's name, which it receives shortened and
   *     without control characters
   */
  public static ApiException unknown(
      String field, List<String> known, Function<String, String> message) {
    String printable = field.replaceAll("\\p{Cntrl}", "?");
    String shown = printable.length() <= 40 ? printable : printable.substring(0, 40) + "…";
    return new ApiException(
        new ApiProblem(400, message.apply(shown), shown, Spelling.nearest(shown, known)));
  }

  /**
   * Returns whether an optional field has a value. A JSON null is treated as absent, because many
   * clients send null for a missing value.
   */
  public boolean has(String field) {
    return object.hasNonNull(field);
  }

  public String text(String field) {
    String text = object.path(field).stringValue(null);
    if (text == null) {
      throw ApiException.badRequest(field + " must be a string");
    }
    return text;
  }

  public @Nullable String optionalText(String field, int maxLength) {
    return has(field) ? InputLimits.checkText(field, text(field), maxLength) : null;
  }

  /**
   * Returns the payment method in the optional field {@code paid_by}, such as "cash", in its
   * canonical spelling. Returns null if the field is absent.
   */
  public @Nullable String paidBy() {
    String typed = optionalText("paid_by", PaidBy.MAX_LENGTH);
    String label = typed == null ? null : PaidBy.canonical(typed);
    if (label != null && label.isEmpty()) {
      throw ApiException.badRequest(
          "paid_by has only spaces; say how the money moved, such as cash or card");
    }
    if (PaidBy.OWED.equals(label)) {
      throw ApiException.badRequest(
          "paid_by cannot be owed, which the takings keep for unpaid refunds; say how the money moved, such as cash or card");
    }
    return label;
  }

  /**
   * Returns the optional field {@code by_card} in cents, or null if it is absent or zero. This is
   * the part of a refund that the buyer gets by card. The buyer gets the rest by the payment method
   * in {@link #paidBy}.
   */
  public @Nullable Long byCard() {
    if (has("by_card") && !has("paid_by")) {
      throw ApiException.badRequest(
          "by_card needs paid_by, which says how the buyer gets the rest, such as cash");
    }
    return has("by_card") && cents("by_card") > 0 ? cents("by_card") : null;
  }

  public long number(String field, long least, long most) {
    JsonNode node = object.path(field);
    if (!node.isIntegralNumber()
        || !node.canConvertToLong()
        || node.longValue() < least
        || node.longValue() > most) {
      throw ApiException.badRequest(
          field + " must be a whole number from " + least + " to " + most);
    }
    return node.longValue();
  }

  /**
   * Returns the field {@code quantity}: the number of units of a purchase, a basket line or a
   * cancellation.
   */
  public int quantity() {
    return (int) number("quantity", 1, InputLimits.MAX_QUANTITY);
  }

  public BigDecimal decimal(String field) {
    if (!object.path(field).isNumber()) {
      throw ApiException.badRequest(field + " must be a number");
    }
    return object.path(field).decimalValue();
  }

  /**
   * Returns a non-negative amount of money in cents. The range is checked before the conversion, so
   * a number such as 1e999999999 is rejected without being expanded into its digits.
   */
  public long cents(String field) {
    return cents(field, false);
  }

  /** Like {@link #cents(String)}, but also accepts a negative amount if {@code signed} is true. */
  public long cents(String field, boolean signed) {
    BigDecimal sum = decimal(field);
    BigDecimal most = BigDecimal.valueOf(Long.MAX_VALUE, 2);
    BigDecimal least = signed ? most.negate() : BigDecimal.ZERO;
    if (sum.compareTo(least) < 0
        || sum.compareTo(most) > 0
        || sum.stripTrailingZeros().scale() > 2) {
      throw ApiException.badRequest(
          field + " must be from " + least + " to " + most + ", with at most two decimal places");
    }
    return sum.stripTrailingZeros().movePointRight(2).longValueExact();
  }

  public boolean flag(String field) {
    if (!object.path(field).isBoolean()) {
      throw ApiException.badRequest(field + " must be true or false");
    }
    return object.path(field).booleanValue();
  }

  /** Returns whether an optional flag is present and true. */
  public boolean isSet(String field) {
    return has(field) && flag(field);
  }

  public JsonNode list(String field, int most) {
    JsonNode items = object.path(field);
    if (!items.isArray() || items.isEmpty() || items.size() > most) {
      throw ApiException.badRequest(field + " must be a list of 1 to " + most + " " + field);
    }
    return items;
  }
}
