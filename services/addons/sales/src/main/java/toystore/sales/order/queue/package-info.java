/** The queues of pools: waiting checkouts, draws and turns (docs/internals/design/pools.md). */
@NullMarked
package toystore.sales.order.queue;

import org.jspecify.annotations.NullMarked;
