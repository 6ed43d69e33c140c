package toystore.toyctl.cli;

import static toystore.toyctl.cli.StockCommands.with;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.config.ProductCsv;
import toystore.config.ProductCsv.Item;
import toystore.protocol.api.ProductName;
import toystore.protocol.codec.Json;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/** Decides which changes make the products of a store as a file describes them. */
final class ImportPlan {
  /** The most changes in one request. Fewer are sent if they would pass the limit of a body. */
  private static final int PART = 200;

  private static final int ENVELOPE_BYTES = 500;
  private static final String QUANTITY = "quantity";
  private static final String PRICE = "price";

  /** A product of the store. Its rules are null if the file has none. */
  record Known(Item product, boolean retired) {}

  /**
   * One difference between the store and the file, for people.
   *
   * @param from the value in the store, or null for a new product
   */
  record Difference(String name, Kind change, @Nullable String from, String to) {}

  enum Kind {
    ADD("add"),
    SELL_AGAIN("sell again"),
    PRICE("price"),
    RULES("rules"),
    QUANTITY("quantity"),
    IGNORED("ignore quantity");

    private final String words;

    Kind(String words) {
      this.words = words;
    }

    @JsonValue
    @Override
    public String toString() {
      return words;
    }
  }

  private final boolean setsQuantities;
  private final List<Difference> differences = new ArrayList<>();

  /** The changes of each changed product, with the fields of the API. */
  private final List<List<Map<String, Object>>> changes = new ArrayList<>();

  /**
   * Compares a file with a store.
   *
   * @throws ToyctlException for what the catalog would refuse only in the middle of the import
   */
  ImportPlan(String file, List<Item> items, Collection<Known> store, boolean setsQuantities) {
    this.setsQuantities = setsQuantities;
    Map<String, Known> exact = new HashMap<>();
    Map<String, String> similar = new HashMap<>();
    for (Known known : store) {
      exact.put(known.product().name(), known);
      similar.put(ProductName.ignoringCase(known.product().name()), known.product().name());
    }
    for (Item item : items) {
      Known known = exact.get(item.name());
      String other = similar.get(ProductName.ignoringCase(item.name()));
      if (known == null && other != null) {
        throw refusal(
            file,
            "the store has the product '%s', whose name differs from '%s' only in upper and lower case"
                .formatted(other, item.name()));
      }
      List<Map<String, Object>> needed =
          known == null || known.retired() ? add(item, known) : update(item, known.product());
      if (!needed.isEmpty()) {
        changes.add(needed);
      }
    }
    if (store.size() + count(Kind.ADD) > ProductCsv.MAX_PRODUCTS) {
      throw refusal(
          file,
          "a store can have at most %s products, retired ones included; it has %s, and the file adds %s"
              .formatted(ProductCsv.MAX_PRODUCTS, store.size(), count(Kind.ADD)));
    }
  }

  private static ToyctlException refusal(String file, String why) {
    return new ToyctlException(
        ExitCode.USAGE, file, why + "; nothing was changed", "toyctl product list");
  }

  /** A retired product has kept its stock, and the action add adds to that. */
  private List<Map<String, Object>> add(Item item, @Nullable Known retired) {
    long missing = item.quantity() - (retired == null ? 0 : retired.product().quantity());
    long first = Math.clamp(missing, 0, ProductCsv.MAX_QUANTITY);
    differences.add(
        new Difference(
            item.name(),
            retired == null ? Kind.ADD : Kind.SELL_AGAIN,
            retired == null ? null : offer(retired.product()),
            offer(item) + (rules(item).isEmpty() ? "" : ", " + rules(item))));
    List<Map<String, Object>> needed = new ArrayList<>();
    needed.add(
        withRules(item, with(change("add", item, PRICE, item.price().amount()), QUANTITY, first)));
    changeStock(item, missing - first, needed);
    return needed;
  }

  private List<Map<String, Object>> update(Item item, Item now) {
    List<Map<String, Object>> needed = new ArrayList<>();
    if (!item.price().equals(now.price())) {
      differ(item, Kind.PRICE, now.price(), item.price());
      needed.add(change(PRICE, item, PRICE, item.price().amount()));
    }
    if ((item.restock() != null && item.restock() != now.restock())
        || (item.limit() != null && !item.limit().equals(now.limit()))) {
      differ(item, Kind.RULES, rules(now), rules(item));
      needed.add(withRules(item, Map.of("action", "set", "name", item.name())));
    }
    if (item.quantity() != now.quantity()) {
      differ(item, setsQuantities ? Kind.QUANTITY : Kind.IGNORED, now.quantity(), item.quantity());
      changeStock(item, setsQuantities ? item.quantity() - now.quantity() : 0, needed);
    }
    return needed;
  }

  /** A difference, unlike a count, does not bring back units that are sold during the import. */
  private static void changeStock(Item item, long units, List<Map<String, Object>> needed) {
    for (long left = units; left != 0; ) {
      long step = Math.clamp(left, -ProductCsv.MAX_QUANTITY, ProductCsv.MAX_QUANTITY);
      needed.add(
          step > 0
              ? change("restock", item, QUANTITY, step)
              : with(change("adjust", item, QUANTITY, step), "reason", "import"));
      left -= step;
    }
  }

  private static Map<String, Object> change(String action, Item item, String field, Object value) {
    return Map.of("action", action, "name", item.name(), field, value);
  }

  private static Map<String, Object> withRules(Item item, Map<String, Object> fields) {
    return with(with(fields, "restock", item.restock()), "limit", item.limit());
  }

  private void differ(Item item, Kind kind, Object from, Object to) {
    differences.add(new Difference(item.name(), kind, from.toString(), to.toString()));
  }

  private static String offer(Item item) {
    return item.quantity() + " at " + item.price();
  }

  private static String rules(Item item) {
    return ((item.restock() == null ? "" : ", restock " + item.restock())
            + (item.limit() == null ? "" : ", limit " + item.limit()))
        .replaceFirst(", ", "");
  }

  List<Difference> differences() {
    return differences;
  }

  int count(Kind kind) {
    return (int) differences.stream().filter(difference -> difference.change() == kind).count();
  }

  int changedProducts() {
    return changes.size();
  }

  /** The changes of each request. The store makes all changes of a product or none. */
  List<List<Map<String, Object>>> requests(int maxBodyBytes) {
    List<List<Map<String, Object>>> requests = new ArrayList<>();
    int bytes = 0;
    for (List<Map<String, Object>> ofProduct : changes) {
      int size = Json.toJson(ofProduct).length;
      if (requests.isEmpty()
          || requests.getLast().size() + ofProduct.size() > PART
          || bytes + size > maxBodyBytes) {
        requests.add(new ArrayList<>());
        bytes = ENVELOPE_BYTES;
      }
      requests.getLast().addAll(ofProduct);
      bytes += size;
    }
    return requests;
  }
}
