/** Pools: which products use them, the rules for changing them, and the lengths of their queues. */
@NullMarked
package toystore.catalog.pool;

import org.jspecify.annotations.NullMarked;
