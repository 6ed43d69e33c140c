/** The codes of tickets, and what front ends and order replicas exchange about them. */
@NullMarked
package toystore.protocol.ticket;

import org.jspecify.annotations.NullMarked;
