/** The entry of the add-on for selling, and the command that warms a store up for a sale. */
@NullMarked
package toystore.toyctl.cli.sell;

import org.jspecify.annotations.NullMarked;
