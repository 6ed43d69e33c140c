package toystore.frontend;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.ApiProblem;
import toystore.protocol.api.InputLimits;
import toystore.protocol.api.Spelling;
import toystore.protocol.codec.Json;

/**
 * The body of {@code POST /orders}, for example {@code {"name":"Tux","quantity":10}}. Only {@code
 * customer} may be added.
 */
record OrderRequestBody(String name, int quantity, @Nullable String customer) {
  /**
   * Parses a body token by token, so that the error message can say what is wrong.
   *
   * @throws ApiException with status 400 if the body is not valid
   */
  static OrderRequestBody parse(byte[] bytes) {
    try (JsonParser json = Json.parser(bytes)) {
      if (json.nextToken() != JsonToken.START_OBJECT) {
        throw ApiException.badRequest("the body must be a JSON object with name and quantity");
      }
      String name = null;
      Integer quantity = null;
      String customer = null;
      while (json.nextToken() == JsonToken.FIELD_NAME) {
        String field = json.currentName();
        json.nextToken();
        switch (field) {
          case "name" -> name = name(json);
          case "quantity" -> quantity = quantity(json);
          case "customer" -> customer = customer(json);
          default ->
              throw new ApiException(
                  new ApiProblem(
                      400,
                      "unknown field '" + printable(field) + "'",
                      printable(field),
                      Spelling.nearest(printable(field), List.of("name", "quantity", "customer"))));
        }
      }
      if (json.nextToken() != null) {
        throw ApiException.badRequest("unexpected content after the JSON object");
      }
      return new OrderRequestBody(present("name", name), present("quantity", quantity), customer);
    } catch (JsonParseException e) {
      boolean twice = String.valueOf(e.getOriginalMessage()).startsWith("Duplicate field");
      throw new ApiException(
          400, twice ? "a field is given more than once" : "the body is not valid JSON", e);
    } catch (IOException e) {
      throw new ApiException(400, "the body is not valid JSON", e);
    }
  }

  private static String name(JsonParser json) throws IOException {
    if (json.currentToken() != JsonToken.VALUE_STRING) {
      throw ApiException.badRequest("name must be a string");
    }
    return InputLimits.checkName(json.getText());
  }

  private static @Nullable String customer(JsonParser json) throws IOException {
    return switch (json.currentToken()) {
      case VALUE_NULL -> null;
      case VALUE_STRING -> InputLimits.checkText("customer", json.getText(), InputLimits.MAX_LABEL);
      default -> throw ApiException.badRequest("customer must be a string");
    };
  }

  private static int quantity(JsonParser json) throws IOException {
    if (json.currentToken() != JsonToken.VALUE_NUMBER_INT) {
      throw ApiException.badRequest(
          "quantity must be a whole number from 1 to " + InputLimits.MAX_QUANTITY);
    }
    // A number with more than 18 digits is out of range. The number is not parsed, because it can
    // have a million digits.
    return json.getTextLength() > 18
        ? InputLimits.checkQuantity(Long.MAX_VALUE)
        : InputLimits.checkQuantity(json.getLongValue());
  }

  private static <T> T present(String field, @Nullable T value) {
    if (value == null) {
      throw ApiException.badRequest(field + " is missing");
    }
    return value;
  }

  /** Shortens a field name and replaces its control characters, for use in an error message. */
  static String printable(String field) {
    String printable = field.replaceAll("\\p{Cntrl}", "?");
    return printable.length() <= 40 ? printable : printable.substring(0, 40) + "…";
  }
}
