package toystore.internal.stored.backup;

import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.catalog.ProductChanges.Action;
import toystore.internal.stored.catalog.ProductChanges.Recorded;
import toystore.internal.stored.catalog.SetupChange;
import toystore.protocol.api.Added;
import toystore.protocol.api.RestockPolicy;

/**
 * One change of a product, as a line of a backup's file {@code product-changes.csv}.
 *
 * @param changeId the id of the request that made the change; null in a backup from an older
 *     release
 * @param pool true if the change concerns a pool, otherwise null
 */
public record ProductChangeLine(
    long number,
    long timeMs,
    String user,
    String action,
    String name,
    long priceCents,
    long quantity,
    long version,
    @Added @Nullable RestockPolicy restock,
    @Added @Nullable Long limit,
    @Added @Nullable Long ifVersion,
    @Added @Nullable String reason,
    @Added @Nullable UUID changeId,
    @Added @Nullable SetupChange terms,
    @Added @Nullable Boolean pool) {

  /**
   * Returns a text that distinguishes this change from a different change that got the same number
   * after a restore. The text stays the same when this change itself is restored.
   */
  public String identity() {
    return timeMs + "/" + version;
  }

  public Recorded recorded() {
    Action known = Action.valueOf(action.toUpperCase(Locale.ROOT).replace('-', '_'));
    return new Recorded(
        number,
        timeMs,
        user,
        new ProductChanges.Change(
            known, name, priceCents, quantity, restock, limit, ifVersion, reason, terms),
        version,
        Boolean.TRUE.equals(pool));
  }
}
