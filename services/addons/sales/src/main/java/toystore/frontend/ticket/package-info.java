/** Tickets and the door. */
@NullMarked
package toystore.frontend.ticket;

import org.jspecify.annotations.NullMarked;
