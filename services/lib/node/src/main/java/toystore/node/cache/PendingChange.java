package toystore.node.cache;

import java.util.Collection;
import java.util.Set;
import toystore.internal.http.ShortProduct;

/**
 * A change of products that is not published yet, so that readers still see the old state. The
 * catalog announces a change before it proposes the change to the Raft log. From the announcement
 * until the end of the change, caches must not store the affected products. All caches remove these
 * products while the Raft log makes the change durable. Then the catalog publishes the change, and
 * the change ends. If the proposed change is refused or its outcome is unknown, it ends without
 * being published.
 */
class PendingChange {
  /** The progress of a change. */
  enum Stage {
    ANNOUNCED,
    /**
     * No cache contains the products. A change begins in this stage if no front end has read its
     * products since their last invalidation.
     */
    INVALIDATED,
    ENDED
  }

  final Set<String> names;
  private final PublishedProducts published;
  private Stage stage;

  PendingChange(PublishedProducts published, Collection<String> names) {
    this.published = published;
    this.names = Set.copyOf(names);
    this.stage = published.beginChange(this.names) ? Stage.ANNOUNCED : Stage.INVALIDATED;
  }

  /** Creates a copy, so that a test can try different next steps from the same state. */
  PendingChange(PendingChange other, PublishedProducts published) {
    this.published = published;
    this.names = other.names;
    this.stage = other.stage;
  }

  synchronized Stage stage() {
    return stage;
  }

  /** Records that each cache has removed these products or has lost its lease. */
  synchronized void invalidated() {
    if (stage == Stage.ANNOUNCED) {
      stage = Stage.INVALIDATED;
      published.removedFromCaches(names);
    }
  }

  /**
   * Publishes the products and ends this change. The caller must have made their new state durable.
   *
   * @throws IllegalStateException if a cache may still contain an older state
   */
  synchronized void publish(Collection<ShortProduct.Versioned> products) {
    if (stage != Stage.INVALIDATED) {
      throw new IllegalStateException("a change in stage " + stage + " cannot be published");
    }
    for (ShortProduct.Versioned product : products) {
      if (!names.contains(product.product().name())) {
        throw new IllegalStateException("caches removed " + names + ", not " + products);
      }
    }
    // Publish first, then end the change: a front end that reads in between gets the new state, but
    // does not cache it.
    published.publish(products);
    end();
  }

  synchronized void end() {
    if (stage != Stage.ENDED) {
      stage = Stage.ENDED;
      published.endChange(names);
    }
  }
}
