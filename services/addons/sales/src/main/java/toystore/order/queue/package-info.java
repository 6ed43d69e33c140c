/** The queues of pools: waiting checkouts, draws and turns (docs/internals/design/pools.md). */
@NullMarked
package toystore.order.queue;

import org.jspecify.annotations.NullMarked;
