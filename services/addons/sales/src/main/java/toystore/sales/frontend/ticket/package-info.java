/** Tickets and the door. */
@NullMarked
package toystore.sales.frontend.ticket;

import org.jspecify.annotations.NullMarked;
