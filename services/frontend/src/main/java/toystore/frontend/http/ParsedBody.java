package toystore.frontend.http;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.DecimalNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiException;
import toystore.protocol.api.Basket;

/**
 * The JSON body of a request, parsed up to its first fault, such as a syntax error. Parsing does
 * not throw, so that each route can decide which to report first: the fault, or an invalid value in
 * the part before the fault.
 *
 * @param tree the part of the body before the fault; a missing node if that part contains no value
 * @param fault null if the body has no fault
 */
public record ParsedBody(JsonNode tree, @Nullable Fault fault) {
  /**
   * The default limit on the JSON tokens of a body, which is more than any basket has. The limit
   * bounds memory: a tree of many small values takes 50 times as many bytes as its JSON text.
   */
  private static final int MAX_TOKENS = 20_000;

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  /** The reasons why a body cannot be parsed as a single JSON value. */
  public enum Fault {
    SYNTAX("the body is not valid JSON"),
    REPEATED_FIELD("a field is given more than once"),
    SECOND_VALUE("unexpected content after the JSON object"),
    TOO_MANY_VALUES(
        "the body has too many values; a basket has at most " + Basket.MAX_LINES + " lines");

    private final String message;

    Fault(String message) {
      this.message = message;
    }

    public ApiException error() {
      return ApiException.badRequest(message);
    }
  }

  public static ParsedBody of(byte[] bytes) {
    return of(bytes, MAX_TOKENS);
  }

  public static ParsedBody of(byte[] bytes, int maxTokens) {
    ArrayNode values = NODES.arrayNode();
    try {
      return Json.scan(
          bytes,
          json -> {
            Fault fault = read(json, values, maxTokens);
            return new ParsedBody(values.path(0), fault);
          });
    } catch (IOException _) {
      return new ParsedBody(values.path(0), Fault.SYNTAX);
    }
  }

  private static @Nullable Fault read(JsonParser json, ArrayNode values, int maxTokens) {
    Deque<JsonNode> open = new ArrayDeque<>();
    open.push(values);
    for (int count = 0; json.nextToken() != null; count++) {
      JsonNode parent = open.element();
      if (count == maxTokens) {
        return Fault.TOO_MANY_VALUES;
      } else if (json.currentToken().isStructEnd()) {
        open.pop();
      } else if (json.hasToken(JsonToken.PROPERTY_NAME)) {
        if (parent.has(json.currentName())) {
          return Fault.REPEATED_FIELD;
        }
      } else if (open.size() == 1 && count > 0) {
        return Fault.SECOND_VALUE;
      } else {
        JsonNode value = value(json);
        if (parent instanceof ObjectNode object) {
          object.set(json.currentName(), value);
        } else {
          ((ArrayNode) parent).add(value);
        }
        if (value.isMissingNode()) {
          return Fault.SYNTAX;
        } else if (value.isContainer()) {
          open.push(value);
        }
      }
    }
    return null;
  }

  /**
   * Returns a node for the current token. An object or array is returned empty, and the caller
   * fills it. A number whose exponent does not fit into an int yields a missing node.
   */
  private static JsonNode value(JsonParser json) {
    try {
      return switch (json.currentToken()) {
        case START_OBJECT -> NODES.objectNode();
        case START_ARRAY -> NODES.arrayNode();
        case VALUE_STRING -> NODES.stringNode(json.getString());
        case VALUE_NUMBER_INT -> NODES.numberNode(json.getBigIntegerValue());
        case VALUE_NUMBER_FLOAT -> DecimalNode.valueOf(json.getDecimalValue());
        case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(json.getBooleanValue());
        default -> NODES.nullNode();
      };
    } catch (NumberFormatException _) {
      return NODES.missingNode();
    }
  }

  /**
   * Returns the fields of the body. Rejects the body with status 400 unless it is a single JSON
   * object that contains only fields in {@code known}.
   */
  public BodyFields fields(String... known) {
    if (fault != null) {
      throw (fault == Fault.SECOND_VALUE ? Fault.SYNTAX : fault).error();
    }
    return BodyFields.of(tree, "the body", known);
  }
}
