/** Tickets in an order replica: their codes, their admissions, and the refunds that cancel them. */
@NullMarked
package toystore.sales.order.ticket;

import org.jspecify.annotations.NullMarked;
