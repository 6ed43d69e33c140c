/** Tickets: their codes, their admissions, and which of them a refund takes. */
@NullMarked
package toystore.sales.order.ticket;

import org.jspecify.annotations.NullMarked;
