package toystore.sales.order.ticket;

import java.util.function.Function;
import toystore.internal.stored.catalog.Door;

/** Supplies the {@link Door} of each pool, which says which tickets the pool admits. */
@FunctionalInterface
public interface Doors {
  /**
   * Returns a function that maps a pool's name to its door, as last read from the catalog. An
   * unknown pool admits all its tickets.
   */
  Function<String, Door> current() throws InterruptedException;
}
