package toystore.protocol.backup;

import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.RestockPolicy;
import toystore.protocol.codec.Added;
import toystore.protocol.message.ProductChanges;
import toystore.protocol.message.ProductChanges.Action;
import toystore.protocol.message.ProductChanges.Recorded;
import toystore.protocol.pool.SetupChange;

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
        pool);
  }
}
