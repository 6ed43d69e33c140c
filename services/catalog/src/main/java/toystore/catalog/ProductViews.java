package toystore.catalog;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.catalog.product.EffectiveProduct;
import toystore.catalog.product.ProductRow;
import toystore.catalog.product.RowFilter;
import toystore.catalog.state.AppliedProducts;
import toystore.internal.http.ApiException;
import toystore.internal.http.ShortProduct;
import toystore.internal.message.ProductReadRequest;
import toystore.node.cache.ChangePublisher;
import toystore.protocol.api.Product;

/**
 * What readers see of products: the published state, or the applied state of a product that has
 * ever used a pool (docs/internals/design/cache.md). The caller confirms that this catalog leads.
 *
 * <p>A purchase changes the quantity of every product in its pool, so these products are not
 * cached. Holds in a pool then need no announcement, but each read costs a call to the catalog.
 */
record ProductViews(AppliedProducts applied, ChangePublisher publisher) {
  /**
   * The version that is published for a product that readers get from the applied state. No version
   * is newer, so the mark is set once, after an invalidation, and stays.
   */
  private static final long UNCACHED = Long.MAX_VALUE;

  /**
   * A product as a reader sees it.
   *
   * @param applied the source of this state, or null if it is the published one
   */
  record Shown(ShortProduct.Versioned product, @Nullable EffectiveProduct applied) {}

  /** What must be published for these rows. Pools never are. */
  static List<ShortProduct.Versioned> toPublish(Collection<ProductRow> rows) {
    return rows.stream()
        .filter(row -> !row.pool())
        .map(row ->
            row.shared()
                ? new ShortProduct.Versioned(row.product().product(), UNCACHED)
                : row.product())
        .toList();
  }

  /** Whether this published state says that no cache has the product, or ever gets it. */
  static boolean isUncached(ShortProduct.@Nullable Versioned published) {
    return published != null && published.version() == UNCACHED;
  }

  /** The answer to a front end that does not have a product in its cache. */
  ProductReadRequest.Answer read(String name) {
    ProductReadRequest.Answer answer = publisher.read(name);
    return isUncached(answer.product())
        ? new ProductReadRequest.Answer(applied(name).product(), false, null)
        : answer;
  }

  /**
   * A product on sale.
   *
   * @throws ApiException with status 404 or 410 if there is none
   */
  Shown product(String name) {
    ProductReadRequest.Answer answer = publisher.read(name);
    ShortProduct.Versioned published = answer.product();
    if (published == null) {
      throw ApiException.notFound("product not found", name, answer.suggestion());
    }
    Shown shown = shown(published);
    if (shown.product().retired()) {
      throw ApiException.retired(name);
    }
    return shown;
  }

  /**
   * The products on sale after the named one that a filter selects. Fewer than {@code limit} only
   * if no more follow.
   */
  List<Shown> page(
      @Nullable String after, int limit, RowFilter filter, Predicate<ProductRow> included) {
    List<Shown> page = new ArrayList<>();
    int place = place(after);
    String pool = filter.pool();
    RowFilter.Rows candidates =
        pool == null ? applied::after : (from, most) -> applied.usersAfter(pool, from, most);
    while (page.size() < limit) {
      List<ProductRow> rows = filter.page(candidates, place, limit - page.size());
      if (rows.isEmpty()) {
        break;
      }
      rows.stream()
          .filter(included)
          .map(row -> publisher.product(row.name()))
          .flatMap(Stream::ofNullable)
          .map(this::shown)
          .filter(shown -> !shown.product().retired())
          .forEach(page::add);
      place = rows.getLast().place();
    }
    return page;
  }

  /** The place of the product after which a page begins, or -1 for the first page. */
  private int place(@Nullable String name) {
    if (name == null) {
      return -1;
    }
    ProductRow last = applied.get(name);
    if (last == null || last.pool()) {
      throw ApiException.notFound("product not found", name, null);
    }
    return last.place();
  }

  /**
   * The full view.
   *
   * @param storeRefills whether the store restocks at all
   */
  Product full(Shown shown, boolean storeRefills) {
    EffectiveProduct applied = shown.applied();
    return applied != null
        ? applied.full(null, storeRefills)
        : applied(shown.product().product().name()).full(shown.product(), storeRefills);
  }

  private Shown shown(ShortProduct.Versioned published) {
    if (!isUncached(published)) {
      return new Shown(published, null);
    }
    EffectiveProduct applied = applied(published.product().name());
    return new Shown(applied.product(), applied);
  }

  private EffectiveProduct applied(String name) {
    return requireNonNull(applied.effective(name));
  }
}
