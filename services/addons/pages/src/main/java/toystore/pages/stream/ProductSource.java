package toystore.pages.stream;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ShortProduct;
import toystore.protocol.api.Price;

/**
 * The source of the product stream: the states of all products. Its reads are linearizable and run
 * one after the other. So no client sees an older state after a newer state, and no client sees a
 * change before the catalog has published it to all readers.
 */
final class ProductSource implements StateSource {
  /** Reads products from the catalog. */
  @FunctionalInterface
  interface Reader {
    /**
     * Reads a page of products.
     *
     * @param after the name of the last product before the page, or null for the first page
     */
    List<ShortProduct.Versioned> page(@Nullable String after, int limit) throws Exception;
  }

  /** The largest number of products in a page and in an event. */
  static final int PAGE = 1_000;

  /**
   * The payload of the event {@code products}. If {@code all} is true, the list replaces all
   * products that the client has received before. Otherwise it adds or updates products.
   */
  private record Products(boolean all, List<Listed> products) {}

  private record Listed(String name, Price price, long quantity, long version) {
    static Listed of(ShortProduct.Versioned versioned) {
      ShortProduct product = versioned.product();
      return new Listed(product.name(), product.price(), product.quantity(), versioned.version());
    }
  }

  private final Reader reader;
  private Map<String, ShortProduct.Versioned> known = Map.of();

  ProductSource(Reader reader) {
    this.reader = reader;
  }

  @Override
  public Update read() throws Exception {
    Map<String, ShortProduct.Versioned> current = new LinkedHashMap<>();
    List<ShortProduct.Versioned> page;
    String after = null;
    do {
      page = reader.page(after, PAGE);
      page.forEach(versioned -> current.put(versioned.product().name(), versioned));
      after = page.isEmpty() ? null : page.getLast().product().name();
    } while (page.size() == PAGE);
    Map<String, ShortProduct.Versioned> previous = known;
    List<ShortProduct.Versioned> changed =
        current.values().stream()
            .filter(versioned -> !versioned.equals(previous.get(versioned.product().name())))
            .toList();
    known = current;
    // There is no event for a retired product. If a product has disappeared, send the complete list
    // again, which replaces the client's list.
    boolean removed = !current.keySet().containsAll(previous.keySet());
    return new Update(
        () -> encode(true, current.values()),
        () -> removed ? encode(true, current.values()) : encode(false, changed));
  }

  private static byte[] encode(boolean all, Collection<ShortProduct.Versioned> products) {
    List<Listed> list = products.stream().map(Listed::of).toList();
    List<byte[]> events = new ArrayList<>();
    for (int from = 0; from < list.size() || (all && from == 0); from += PAGE) {
      events.add(
          SseEvent.of(
              "products",
              new Products(
                  all && from == 0, list.subList(from, Math.min(list.size(), from + PAGE)))));
    }
    return SseEvent.join(events);
  }
}
