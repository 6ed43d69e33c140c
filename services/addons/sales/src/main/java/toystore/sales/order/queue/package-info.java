/**
 * The queues of pools: the waiting checkouts, the draw that orders them at random when a pool
 * opens, and their turns (docs/internals/design/pools.md).
 */
@NullMarked
package toystore.sales.order.queue;

import org.jspecify.annotations.NullMarked;
