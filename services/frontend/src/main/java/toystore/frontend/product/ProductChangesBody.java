package toystore.frontend.product;

import static toystore.internal.stored.catalog.ProductChanges.MAX_CHANGES;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import toystore.frontend.http.BodyFields;
import toystore.frontend.http.ParsedBody;
import toystore.internal.http.ApiException;
import toystore.internal.http.InputLimits;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.catalog.ProductChanges.Action;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.catalog.SetupField;
import toystore.internal.stored.catalog.Unlimited;
import toystore.internal.text.ProductName;
import toystore.protocol.api.Price;

/**
 * The body of {@code POST /product-changes}, for example {@code
 * {"user":"ada","changes":[{"action":"price","name":"Tux","price":17.99}]}}.
 */
final class ProductChangesBody {
  private static final int MAX_USER = 64;
  private static final String ALLOW_OVERSELL = "allow_oversell";

  /**
   * The limit on the JSON tokens of a body. It allows 80 tokens for each change, because a change
   * with all fields and eight pools has 77.
   */
  private static final int MAX_TOKENS = 80 * MAX_CHANGES;

  private ProductChangesBody() {}

  /**
   * Parses a body.
   *
   * @param id the id of the request
   * @param client the name of the authenticated client, or null if the client is anonymous. In that
   *     case, the body must have the field {@code user}
   * @throws ApiException with status 400 if the body is not valid
   */
  static ProductChanges parse(byte[] bytes, UUID id, @Nullable String client) {
    ParsedBody parsed = ParsedBody.of(bytes, MAX_TOKENS);
    if (parsed.fault() == ParsedBody.Fault.TOO_MANY_VALUES) {
      throw ApiException.badRequest(
          "the body has too many values; a request has at most "
              + MAX_CHANGES
              + " changes, and fewer if they name many pools");
    }
    BodyFields body = parsed.fields("user", "changes");
    JsonNode items = body.list("changes", MAX_CHANGES);
    List<ProductChanges.Change> changes = new ArrayList<>();
    List<String> mayOversell = new ArrayList<>();
    for (JsonNode item : items) {
      changes.add(change(item, changes, mayOversell));
    }
    return new ProductChanges(
        id,
        client == null ? user(body.object().path("user")) : client,
        changes,
        mayOversell.isEmpty() ? null : mayOversell);
  }

  private static String user(JsonNode node) {
    String user = node.isString() ? node.stringValue().strip() : "";
    if (user.isEmpty()
        || user.length() > MAX_USER
        || user.codePoints().anyMatch(ProductName::isUnprintable)) {
      throw ApiException.badRequest(
          "user must have 1 to " + MAX_USER + " characters and no control characters");
    }
    return user;
  }

  /**
   * Returns whether the previous change in the request adds the product or pool with this name.
   *
   * <p>The action {@code count} sets the stock to a given number. It normally needs the field
   * {@code if_version}, which makes it fail if the stock has changed since the client read it.
   * Directly after an add, the field is optional, because nothing can be sold between two changes
   * of one request. Also, if the add brings back a retired product or pool, the client had no way
   * to read its version.
   */
  private static boolean hasJustAdded(List<ProductChanges.Change> earlier, String name) {
    return !earlier.isEmpty()
        && earlier.getLast().action().adds()
        && earlier.getLast().name().equals(InputLimits.checkName(name));
  }

  private static ProductChanges.Change change(
      JsonNode node, List<ProductChanges.Change> earlier, List<String> mayOversell) {
    Action action = action(node.path("action"));
    String[] known =
        switch (action) {
          case ADD -> withSetup(field -> field.fits(false), "price", "quantity", "restock");
          case ADD_POOL -> withSetup(field -> field.fits(true), "quantity");
          case PRICE -> new String[] {"action", "name", "price"};
          case RESTOCK -> new String[] {"action", "name", "quantity"};
          case RETIRE -> new String[] {"action", "name"};
          case SET -> withSetup(_ -> true, "restock");
          case ADJUST -> new String[] {"action", "name", "quantity", "reason"};
          case COUNT -> new String[] {"action", "name", "quantity", "if_version", "reason"};
        };
    BodyFields change = BodyFields.of(node, "a change with the action " + action, known);
    SetupChange setup = SetupFields.read(change);
    if (action == Action.SET && setup == null && !change.has("restock") && !change.has("limit")) {
      throw ApiException.badRequest(
          "a change with the action set needs one of restock, limit, "
              + String.join(", ", SetupField.names(_ -> true))
              + "; null changes nothing, and \"none\" removes a time");
    }
    String name = change.text("name");
    if (change.has(ALLOW_OVERSELL) && change.flag(ALLOW_OVERSELL)) {
      mayOversell.add(InputLimits.checkName(name));
    }
    return new ProductChanges.Change(
        action,
        action == Action.ADD || action == Action.ADD_POOL
            ? InputLimits.checkNewName(name)
            : InputLimits.checkName(name),
        action == Action.ADD || action == Action.PRICE ? priceCents(change.decimal("price")) : 0,
        action.hasQuantity() ? quantity(action, change) : 0,
        change.has("restock")
            ? InputLimits.restockPolicy(node.path("restock").stringValue(null))
            : null,
        change.has("limit") ? change.number("limit", 0, ProductChanges.MAX_QUANTITY) : null,
        action == Action.COUNT && (change.has("if_version") || !hasJustAdded(earlier, name))
            ? change.number("if_version", 0, Long.MAX_VALUE)
            : null,
        change.optionalText("reason", InputLimits.MAX_REASON),
        setup);
  }

  /**
   * Returns the allowed field names of an action that can change the sale setup of a product or
   * pool.
   *
   * @param wanted selects the setup fields that the action allows
   * @param own the further fields that are specific to the action
   */
  private static String[] withSetup(Predicate<SetupField> wanted, String... own) {
    return Stream.of(
            List.of("action", "name"),
            List.of(own),
            List.of("limit", ALLOW_OVERSELL),
            SetupField.names(wanted))
        .flatMap(List::stream)
        .toArray(String[]::new);
  }

  private static long quantity(Action action, BodyFields change) {
    // Accept both the word "unlimited" and the number that represents it, because a client that is
    // generated from the OpenAPI description can send only a number.
    String given = change.object().path("quantity").asString("");
    if ((action.adds() || action == Action.COUNT)
        && (given.equals(Unlimited.WORD) || given.equals(Long.toString(Unlimited.UNITS)))) {
      return Unlimited.UNITS;
    }
    long least =
        action == Action.ADJUST ? -ProductChanges.MAX_QUANTITY : action == Action.RESTOCK ? 1 : 0;
    return change.number("quantity", least, ProductChanges.MAX_QUANTITY);
  }

  private static Action action(JsonNode node) {
    return Arrays.stream(Action.values())
        .filter(action -> action.toString().equals(node.stringValue(null)))
        .findFirst()
        .orElseThrow(() ->
            ApiException.badRequest(
                "action must be add, add-pool, price, restock, retire, set, adjust or count"));
  }

  /**
   * Converts a price to cents. Some programs send 0.1 as 0.10000000000000001, so the number is
   * first rounded to the nearest double, which restores the intended price.
   */
  private static long priceCents(BigDecimal price) {
    double nearest = price.doubleValue();
    boolean inRange = Double.isFinite(nearest) && (nearest != 0 || price.signum() == 0);
    try {
      return Price.of(inRange ? BigDecimal.valueOf(nearest) : price).cents();
    } catch (IllegalArgumentException e) {
      throw new ApiException(400, String.valueOf(e.getMessage()), e);
    }
  }
}
