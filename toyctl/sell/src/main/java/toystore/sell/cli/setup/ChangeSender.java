package toystore.sell.cli.setup;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import toystore.client.StoreException;
import toystore.internal.time.Deadline;
import toystore.protocol.api.ChangedProduct;
import toystore.protocol.api.ProductChange;
import toystore.toyctl.cluster.Lookups;
import toystore.toyctl.cluster.StoreCalls;
import toystore.toyctl.cluster.StoreErrors.Topic;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Sends changes of products and pools to the store, with the login name of the current user as
 * their author. It turns failures into error messages for that user.
 *
 * @param limit how long each request may take, with all its retries
 */
public record ChangeSender(StoreCalls store, Duration limit) {
  /**
   * Changes one product. If the store has no product with this name, the error suggests a similar
   * name.
   */
  public ChangedProduct product(ProductChange change) throws InterruptedException {
    Deadline deadline = Deadline.in(limit);
    try {
      return send(List.of(change)).getFirst();
    } catch (StoreException e) {
      // If the change sets the pools that the product uses, a 404 can also mean that one of those
      // pools does not exist. So suggest no product name in that case.
      throw e.status() == 404 && change.uses() == null
          ? Lookups.unknownProduct(
              store, change.name(), "toyctl product get ", "", e.failure(), deadline)
          : failure(Topic.PRODUCT, "product " + Lookups.shown(change.name()), e, deadline);
    }
  }

  public ChangedProduct pool(ProductChange change) throws InterruptedException {
    Topic topic = change.action().equals("retire") ? Topic.RETIRING_POOL : Topic.POOL;
    return send(topic, PoolReader.what(change.name()), List.of(change)).getFirst();
  }

  /** Makes either all changes or none. */
  public void all(List<ProductChange> changes) throws InterruptedException {
    send(Topic.PRODUCT, "product", changes);
  }

  private List<ChangedProduct> send(Topic topic, String what, List<ProductChange> changes)
      throws InterruptedException {
    Deadline deadline = Deadline.in(limit);
    try {
      return send(changes);
    } catch (StoreException e) {
      throw failure(topic, what, e, deadline);
    }
  }

  private List<ChangedProduct> send(List<ProductChange> changes) throws InterruptedException {
    String user = System.getProperty("user.name", "unknown");
    return store.client(limit).change(changes, UUID.randomUUID().toString(), user);
  }

  private ToyctlException failure(Topic topic, String what, StoreException e, Deadline deadline) {
    return e.temporary() && !e.failure().unsent()
        ? store.errors().undecided(what, "change", e.failure(), deadline, "toyctl product history")
        : store.errors().failure(topic, what, e.failure());
  }
}
