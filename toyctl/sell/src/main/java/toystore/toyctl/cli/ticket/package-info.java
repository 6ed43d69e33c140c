/** The commands for tickets and the door. */
@NullMarked
package toystore.toyctl.cli.ticket;

import org.jspecify.annotations.NullMarked;
