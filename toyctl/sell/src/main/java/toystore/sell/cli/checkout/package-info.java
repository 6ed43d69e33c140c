/** The commands for checkouts, for the money of orders, and for the feed. */
@NullMarked
package toystore.sell.cli.checkout;

import org.jspecify.annotations.NullMarked;
