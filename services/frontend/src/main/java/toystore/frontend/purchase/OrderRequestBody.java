package toystore.frontend.purchase;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import toystore.frontend.http.BodyFields;
import toystore.frontend.http.ParsedBody;
import toystore.internal.http.ApiException;
import toystore.internal.http.InputLimits;

/**
 * The body of {@code POST /orders}, for example {@code {"name":"Tux","quantity":10}}. The only
 * other allowed field is the optional {@code customer}.
 */
record OrderRequestBody(String name, int quantity, @Nullable String customer) {
  private static final List<String> FIELDS = List.of("name", "quantity", "customer");

  /**
   * Parses a body.
   *
   * @throws ApiException with status 400 that describes the first error in the body
   */
  static OrderRequestBody parse(byte[] bytes) {
    ParsedBody parsed = ParsedBody.of(bytes);
    JsonNode tree = parsed.tree();
    ParsedBody.Fault fault = parsed.fault();
    if (!tree.isObject() && (fault == null || !tree.isMissingNode())) {
      throw ApiException.badRequest("the body must be a JSON object with name and quantity");
    }
    BodyFields body = new BodyFields(tree);
    String name = null;
    int quantity = 0;
    String customer = null;
    for (Map.Entry<String, JsonNode> field : tree.properties()) {
      switch (field.getKey()) {
        case "name" -> name = InputLimits.checkName(body.text("name"));
        case "quantity" -> quantity = body.quantity();
        case "customer" -> customer = body.optionalText("customer", InputLimits.MAX_LABEL);
        default ->
            throw BodyFields.unknown(
                field.getKey(), FIELDS, shown -> "unknown field '" + shown + "'");
      }
    }
    if (fault != null) {
      throw fault.error();
    }
    if (name == null || quantity == 0) {
      throw ApiException.badRequest((name == null ? "name" : "quantity") + " is missing");
    }
    return new OrderRequestBody(name, quantity, customer);
  }
}
