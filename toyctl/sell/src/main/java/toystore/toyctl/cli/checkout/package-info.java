/** The commands for checkouts, for the money of orders, and for the feed. */
@NullMarked
package toystore.toyctl.cli.checkout;

import org.jspecify.annotations.NullMarked;
