/** The entry of the add-on for selling, and the command that warms a store up for a sale. */
@NullMarked
package toystore.sell.cli;

import org.jspecify.annotations.NullMarked;
