/**
 * The entry point of the toyctl add-on for selling, and the command that warms a store up for a
 * sale.
 */
@NullMarked
package toystore.sell.cli;

import org.jspecify.annotations.NullMarked;
