/** The commands for tickets and the door. */
@NullMarked
package toystore.sell.cli.ticket;

import org.jspecify.annotations.NullMarked;
