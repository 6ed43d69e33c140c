/** The commands that show, replace and admit tickets. */
@NullMarked
package toystore.sell.cli.ticket;

import org.jspecify.annotations.NullMarked;
