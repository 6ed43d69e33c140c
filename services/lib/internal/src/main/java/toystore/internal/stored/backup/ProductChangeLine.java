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
 * A line of the file with the changes of products.
 *
 * @param changeId the id of the request; null in a backup of an older store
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

  /** Tells this change from one with the same number in another history. A restore keeps it. */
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
