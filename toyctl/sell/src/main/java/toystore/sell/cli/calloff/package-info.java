/** The command that calls an event off: it ends the sale of a pool, and refunds its orders. */
@NullMarked
package toystore.sell.cli.calloff;

import org.jspecify.annotations.NullMarked;
