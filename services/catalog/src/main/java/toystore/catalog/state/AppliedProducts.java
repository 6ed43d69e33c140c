package toystore.catalog.state;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.catalog.pool.SetupRules;
import toystore.catalog.product.EffectiveProduct;
import toystore.catalog.product.ProductRow;
import toystore.internal.http.ApiException;
import toystore.internal.message.CatalogEdits;
import toystore.internal.message.PoolChanges;

/** Reads the products and pools of a {@link CatalogState} between two entries of its log. */
public final class AppliedProducts {
  private final Object lock;
  private final CatalogStateMachine state;
  private final ProductTable table;

  AppliedProducts(Object lock, CatalogStateMachine state) {
    this.lock = lock;
    this.state = state;
    this.table = state.products();
  }

  /** All products and pools in listing order. */
  public List<ProductRow> all() {
    synchronized (lock) {
      return table.all();
    }
  }

  public @Nullable ProductRow get(String name) {
    synchronized (lock) {
      return table.get(name);
    }
  }

  /** The name of a product that looks like this name in any letter case, or null. */
  public @Nullable String lookalike(String name) {
    synchronized (lock) {
      return table.lookalike(name);
    }
  }

  /** A product with what its pools allow, or null. */
  public @Nullable EffectiveProduct effective(String name) {
    synchronized (lock) {
      ProductRow row = table.get(name);
      return row == null ? null : EffectiveProduct.of(row, table::get);
    }
  }

  public int count() {
    synchronized (lock) {
      return table.size() - poolCount();
    }
  }

  /** See {@link toystore.internal.stored.catalog.CatalogSize}. */
  public long bytes() {
    synchronized (lock) {
      return table.bytes();
    }
  }

  public int poolCount() {
    synchronized (lock) {
      return table.shared().poolCount();
    }
  }

  /**
   * The pool with this name.
   *
   * @throws ApiException with status 404 if there is none, or 410 if it is retired and must not be
   */
  public ProductRow pool(String name, boolean mayBeRetired) {
    synchronized (lock) {
      ProductRow row = table.get(name);
      if (row == null || !row.pool()) {
        throw new ApiException(SetupRules.notFound(name, table.similarPool(name)));
      }
      if (row.retired() && !mayBeRetired) {
        throw new ApiException(SetupRules.retired(name));
      }
      return row;
    }
  }

  /** The pools after a place in listing order that are not retired, at most {@code limit}. */
  public List<ProductRow> poolsAfter(int place, int limit) {
    synchronized (lock) {
      return table.shared().poolsAfter(place, limit);
    }
  }

  /**
   * The products on sale that use a pool, after a place in listing order, at most {@code limit}.
   */
  public List<ProductRow> usersAfter(String pool, int place, int limit) {
    synchronized (lock) {
      return table
          .shared()
          .usersAfter(pool, place)
          .limit(limit)
          .map(name -> requireNonNull(table.get(name)))
          .toList();
    }
  }

  /** The products after a position in listing order, at most {@code limit}. */
  public List<ProductRow> after(int position, int limit) {
    synchronized (lock) {
      return table.after(position, limit);
    }
  }

  /** Returns at most {@code limit} matching products that refill and have nothing on hand. */
  public List<ProductRow> outOfStock(Predicate<ProductRow> wanted, int limit) {
    synchronized (lock) {
      return table.outOfStock(wanted, limit);
    }
  }

  /** The next page for the order leader's copy of the shared rows. */
  public PoolChanges.Page poolChanges(PoolChanges.Since since, Supplier<UUID> epochs) {
    synchronized (lock) {
      return table.shared().page(since, epochs, table::get);
    }
  }

  /** Whether {@link CatalogCommand.Advance} would open or close anything at this time. */
  public boolean isDue(long wallMs) {
    synchronized (lock) {
      return table.schedule().isDue(wallMs);
    }
  }

  /** The time of the next opening, if that is not after {@code wallMs}. */
  public OptionalLong nextOpening(long wallMs) {
    synchronized (lock) {
      return table
          .schedule()
          .first(wallMs, name -> !requireNonNull(table.get(name)).saleSetup().opened());
    }
  }

  /** Whether {@link CatalogCommand.Rename} would change names that an older version stored. */
  public boolean hasOldNames() {
    synchronized (lock) {
      return !table.canonicalNames().isEmpty();
    }
  }

  /** See {@link CatalogEdits.Mark}. */
  public CatalogEdits.Mark mark(UUID process) {
    synchronized (lock) {
      return new CatalogEdits.Mark(process, table.edits().count(), state.edits().lastNumber() + 1);
    }
  }

  /** The rows that were edited after a count of this process, or all for the count -1. */
  public CatalogEdits editsAfter(UUID process, long count) {
    CatalogEdits.Mark mark;
    long index;
    boolean whole;
    List<ProductRow> rows;
    synchronized (lock) {
      mark = mark(process);
      index = state.applied().index();
      whole = table.edits().wasClearedAfter(count);
      rows = whole ? all() : table.editedAfter(count);
    }
    return new CatalogEdits(mark, index, whole, rows.stream().map(ProductRow::stock).toList());
  }
}
