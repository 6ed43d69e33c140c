/**
 * The commands for checkouts, for cancelling, exchanging and exporting orders, and for the feed.
 */
@NullMarked
package toystore.sell.cli.checkout;

import org.jspecify.annotations.NullMarked;
