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
 * Builds the views of products that readers get. The caller must confirm that this catalog leads.
 *
 * <p>Readers normally get the <em>published</em> state of a product: the newest committed state
 * that no front end's cache contradicts (docs/internals/design/cache.md). For a product that has
 * ever used a pool, they get the <em>applied</em> state, directly from the state machine.
 *
 * <p>Products with pools are not cached, because one purchase changes the quantity of every product
 * that uses the pool. So a hold in a pool needs no invalidation of caches, but each read costs a
 * call to the catalog.
 */
record ProductViews(AppliedProducts applied, ChangePublisher publisher) {
  /**
   * A special version number that marks a product as never to be cached. If the published state has
   * this version, readers get the applied state instead. The publisher accepts only increasing
   * versions, and this is the highest possible one. So publishing the mark invalidates the caches
   * one last time, and no later state replaces the mark.
   */
  private static final long UNCACHED = Long.MAX_VALUE;

  /**
   * A product as a reader sees it.
   *
   * @param applied the applied state from which {@code product} was made, or null if {@code
   *     product} is the published state
   */
  record Shown(ShortProduct.Versioned product, @Nullable EffectiveProduct applied) {}

  /**
   * Returns the states to publish for these rows. Pools are left out, and a product that has ever
   * used a pool gets the version {@link #UNCACHED}.
   */
  static List<ShortProduct.Versioned> toPublish(Collection<ProductRow> rows) {
    return rows.stream()
        .filter(row -> !row.pool())
        .map(row ->
            row.shared()
                ? new ShortProduct.Versioned(row.product().product(), UNCACHED)
                : row.product())
        .toList();
  }

  /**
   * Returns whether this published state has the mark {@link #UNCACHED}. No cache contains such a
   * product, and no cache ever will.
   */
  static boolean isUncached(ShortProduct.@Nullable Versioned published) {
    return published != null && published.version() == UNCACHED;
  }

  /** Returns the answer to a front end that has a cache miss for this product. */
  ProductReadRequest.Answer read(String name) {
    ProductReadRequest.Answer answer = publisher.read(name);
    return isUncached(answer.product())
        ? new ProductReadRequest.Answer(applied(name).product(), false, null)
        : answer;
  }

  /**
   * Returns the product with this name.
   *
   * @throws ApiException with status 404 if there is no such product, or 410 if it is retired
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
   * Returns the next page of the products that are not retired and that pass both filters. The page
   * has fewer than {@code limit} products only if it is the last page.
   *
   * @param after the name of the last product of the previous page, or null for the first page
   */
  List<Shown> page(
      @Nullable String after, int limit, RowFilter filter, Predicate<ProductRow> included) {
    List<Shown> page = new ArrayList<>();
    int position = position(after);
    String pool = filter.pool();
    RowFilter.Rows candidates =
        pool == null ? applied::after : (from, most) -> applied.usersAfter(pool, from, most);
    while (page.size() < limit) {
      List<ProductRow> rows = filter.page(candidates, position, limit - page.size());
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
      position = rows.getLast().listingPosition();
    }
    return page;
  }

  /**
   * Returns the listing position of the product after which a page begins, or -1 for the first
   * page.
   */
  private int position(@Nullable String name) {
    if (name == null) {
      return -1;
    }
    ProductRow last = applied.get(name);
    if (last == null || last.pool()) {
      throw ApiException.notFound("product not found", name, null);
    }
    return last.listingPosition();
  }

  /**
   * Returns the full view of a product, which has all fields of the API and not only name, price
   * and quantity.
   *
   * @param storeRefills whether automatic restocking is turned on in the store's settings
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
