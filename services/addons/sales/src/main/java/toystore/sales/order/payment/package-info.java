/**
 * Works out who took the money for an order, also across exchanges, and checks the proofs of
 * orders.
 */
@NullMarked
package toystore.sales.order.payment;

import org.jspecify.annotations.NullMarked;
