package toystore.frontend.product;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import toystore.frontend.http.BodyFields;
import toystore.internal.http.ApiException;
import toystore.internal.http.InputLimits;
import toystore.internal.stored.catalog.Description;
import toystore.internal.stored.catalog.SaleTimes;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.catalog.SetupField;
import toystore.protocol.api.PoolUse;

/**
 * Reads the sale setup from the JSON object that describes one change of a product or pool. The
 * sale setup consists of the fields for pools, sale times, queues and descriptions.
 */
final class SetupFields {

  private SetupFields() {}

  /** Returns the requested change of the sale setup, or null if the change has no setup field. */
  static @Nullable SetupChange read(BodyFields change) {
    SetupChange setup =
        SetupField.read(field -> change.has(field.toString()) ? value(change, field) : null);
    return setup.equals(SetupChange.NONE) ? null : setup;
  }

  private static Object value(BodyFields change, SetupField field) {
    String name = field.toString();
    return switch (field.kind()) {
      case USES -> uses(change.object().path(name));
      // A value that is not a string also goes to the parser, whose error message shows an example
      // of a valid time.
      case TIME -> SaleTimes.parse(name, change.object().path(name).asString(""));
      case FLAG -> change.flag(name);
      case NUMBER -> (int) change.number(name, 0, field.maximum());
      case TEXT -> Description.checkText(name, change.text(name), field.maximum());
    };
  }

  private static List<PoolUse> uses(JsonNode items) {
    if (!items.isArray() || items.size() > PoolUse.MAX_POOLS) {
      throw ApiException.badRequest(
          "uses must be a list of at most "
              + PoolUse.MAX_POOLS
              + " pools, each with name and quantity");
    }
    List<PoolUse> uses = new ArrayList<>();
    for (JsonNode item : items) {
      PoolUse use = use(item, "entry " + (uses.size() + 1) + " of uses");
      if (uses.stream().anyMatch(earlier -> earlier.name().equals(use.name()))) {
        throw ApiException.badRequest(
            "uses names '" + use.name() + "' twice; give each pool once, with all its units");
      }
      uses.add(use);
    }
    return uses;
  }

  private static PoolUse use(JsonNode item, String what) {
    BodyFields use = BodyFields.of(item, what, "name", "quantity");
    try {
      return new PoolUse(InputLimits.checkName(use.text("name")), use.quantity());
    } catch (ApiException e) {
      throw new ApiException(400, what + ": " + e.getMessage(), e);
    }
  }
}
