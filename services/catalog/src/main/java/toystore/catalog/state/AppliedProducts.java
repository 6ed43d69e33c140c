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

/**
 * Reads the products and pools of a {@link CatalogState} under its lock, so that no read sees a
 * half-applied entry of the Raft log.
 */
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

  /**
   * Returns the name of a product or pool that looks the same as this name to a person, ignoring
   * letter case, or null if there is none.
   */
  public @Nullable String lookalike(String name) {
    synchronized (lock) {
      return table.lookalike(name);
    }
  }

  /**
   * Returns the product combined with its pools, which limit its quantity and its sale times, or
   * null if there is no such product.
   */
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

  /**
   * Returns the estimated size of all products and pools in bytes, as {@link
   * toystore.internal.stored.catalog.CatalogSize} computes it.
   */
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
   * Returns the pool with this name.
   *
   * @throws ApiException with status 404 if there is no such pool, or 410 if it is retired and
   *     {@code mayBeRetired} is false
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

  /**
   * Returns at most {@code limit} pools that are not retired, in listing order, beginning after the
   * given listing position.
   */
  public List<ProductRow> poolsAfter(int listingPosition, int limit) {
    synchronized (lock) {
      return table.shared().poolsAfter(listingPosition, limit);
    }
  }

  /**
   * Returns at most {@code limit} products that use a pool and are not retired, in listing order,
   * beginning after the given listing position.
   */
  public List<ProductRow> usersAfter(String pool, int listingPosition, int limit) {
    synchronized (lock) {
      return table
          .shared()
          .usersAfter(pool, listingPosition)
          .limit(limit)
          .map(name -> requireNonNull(table.get(name)))
          .toList();
    }
  }

  /**
   * Returns at most {@code limit} products and pools in listing order, beginning after the given
   * listing position. Includes retired rows.
   */
  public List<ProductRow> after(int position, int limit) {
    synchronized (lock) {
      return table.after(position, limit);
    }
  }

  /**
   * Returns at most {@code limit} products that refill automatically, have nothing on hand, and
   * pass the predicate.
   */
  public List<ProductRow> outOfStock(Predicate<ProductRow> wanted, int limit) {
    synchronized (lock) {
      return table.outOfStock(wanted, limit);
    }
  }

  /**
   * Returns the next page of changes for the order leader's copy of the pools and of the products
   * that have ever used a pool.
   */
  public PoolChanges.Page poolChanges(PoolChanges.Since since, Supplier<UUID> epochs) {
    synchronized (lock) {
      return table.shared().page(since, epochs, table::get);
    }
  }

  /**
   * Returns whether the opening or the close of any sale is due at this time of the wall clock, so
   * that {@link CatalogCommand.Advance} has work to do.
   */
  public boolean isDue(long wallMs) {
    synchronized (lock) {
      return table.schedule().isDue(wallMs);
    }
  }

  /**
   * Returns the earliest opening time among the sales that have not opened yet, or empty if there
   * is none up to {@code wallMs}.
   *
   * @param wallMs how far to look ahead, as a time of the wall clock
   */
  public OptionalLong nextOpening(long wallMs) {
    synchronized (lock) {
      return table
          .schedule()
          .first(wallMs, name -> !requireNonNull(table.get(name)).saleSetup().opened());
    }
  }

  /**
   * Returns whether an older release has stored names that are not normalized, and that {@link
   * CatalogCommand.Rename} would change.
   */
  public boolean hasOldNames() {
    synchronized (lock) {
      return !table.canonicalNames().isEmpty();
    }
  }

  /**
   * Returns a {@link CatalogEdits.Mark} with two counts: the number of edits so far, and the length
   * of the products' change history. An <em>edit</em> is any change of a product or pool other than
   * by a sale. A reader compares two marks to find out whether any product was edited in between.
   *
   * @param process the id of this catalog process. The edits are counted only in memory, so the
   *     counts of different processes cannot be compared
   */
  public CatalogEdits.Mark mark(UUID process) {
    synchronized (lock) {
      return new CatalogEdits.Mark(process, table.edits().count(), state.edits().lastNumber() + 1);
    }
  }

  /**
   * Returns the rows that have changed, other than by a sale, since a reader's last read. Returns
   * all rows if {@code count} is -1, or if all rows were replaced since that read.
   *
   * @param count the count of edits in the {@link #mark} of the reader's last read, or -1 if the
   *     reader has no mark from this process
   */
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
