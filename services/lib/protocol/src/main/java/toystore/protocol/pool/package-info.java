/** Pools and sale times, as the catalog stores them and the order leader plans with them. */
@NullMarked
package toystore.protocol.pool;

import org.jspecify.annotations.NullMarked;
