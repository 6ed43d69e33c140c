/**
 * Purchases without a customer: their endpoints, their holds in the catalog, and the placing of
 * their orders through the Raft log.
 */
@NullMarked
package toystore.order.purchase;

import org.jspecify.annotations.NullMarked;
