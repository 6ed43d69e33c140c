package toystore.frontend;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import io.helidon.webserver.http.ServerRequest;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import toystore.node.http.RequestBody;
import toystore.node.http.RequestParameters;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.ApiProblem;
import toystore.protocol.api.Basket;
import toystore.protocol.api.InputLimits;
import toystore.protocol.api.Spelling;
import toystore.protocol.codec.Json;

/** The fields of a JSON object in a request. Each method refuses a wrong value with status 400. */
record BodyFields(JsonNode object) {
  /** More than any valid body has. A tree of many small values needs 50 times their bytes. */
  private static final int MAX_TOKENS = 20_000;

  /** Reads a body with no other fields than these. An empty body is an empty object. */
  static BodyFields read(ServerRequest request, int maxBytes, String... known) {
    RequestParameters.allowOnly(request);
    byte[] bytes = RequestBody.readJsonOrNothing(request, maxBytes);
    return of(
        bytes.length == 0 ? Json.mapper().createObjectNode() : tree(bytes), "the body", known);
  }

  static JsonNode tree(byte[] bytes) {
    try (JsonParser tokens = Json.parser(bytes)) {
      for (int count = 0; tokens.nextToken() != null; count++) {
        if (count == MAX_TOKENS) {
          throw ApiException.badRequest(
              "the body has too many values; a basket has at most " + Basket.MAX_LINES + " lines");
        }
      }
      return Json.tree(bytes);
    } catch (IOException | NumberFormatException e) {
      boolean twice = String.valueOf(e.getMessage()).startsWith("Duplicate field");
      throw new ApiException(
          400, twice ? "a field is given more than once" : "the body is not valid JSON", e);
    }
  }

  static BodyFields of(JsonNode node, String what, String... known) {
    if (!node.isObject()) {
      throw ApiException.badRequest(what + " must be a JSON object");
    }
    List<String> names = List.of(known);
    node.fieldNames()
        .forEachRemaining(
            field -> {
              if (!names.contains(field)) {
                String shown = OrderRequestBody.printable(field);
                String help =
                    names.isEmpty()
                        ? "it takes none"
                        : "known are " + String.join(", ", new TreeSet<>(names));
                throw new ApiException(
                    new ApiProblem(
                        400,
                        what + " has an unknown field; " + help,
                        shown,
                        Spelling.nearest(shown, names)));
              }
            });
    return new BodyFields(node);
  }

  /** Whether an optional field has a value. Many programs write null for none. */
  boolean has(String field) {
    return object.hasNonNull(field);
  }

  String text(String field) {
    String text = object.path(field).textValue();
    if (text == null) {
      throw ApiException.badRequest(field + " must be a string");
    }
    return text;
  }

  @Nullable String optionalText(String field, int maxLength) {
    return has(field) ? InputLimits.checkText(field, text(field), maxLength) : null;
  }

  long number(String field, long least, long most) {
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

  BigDecimal decimal(String field) {
    if (!object.path(field).isNumber()) {
      throw ApiException.badRequest(field + " must be a number");
    }
    return object.path(field).decimalValue();
  }

  boolean flag(String field) {
    if (!object.path(field).isBoolean()) {
      throw ApiException.badRequest(field + " must be true or false");
    }
    return object.path(field).booleanValue();
  }

  JsonNode list(String field, int most) {
    JsonNode items = object.path(field);
    if (!items.isArray() || items.isEmpty() || items.size() > most) {
      throw ApiException.badRequest(field + " must be a list of 1 to " + most + " " + field);
    }
    return items;
  }
}
