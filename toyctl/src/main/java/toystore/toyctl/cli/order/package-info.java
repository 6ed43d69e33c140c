/** The commands for purchases, checkouts, orders and the feed. */
@NullMarked
package toystore.toyctl.cli.order;

import org.jspecify.annotations.NullMarked;
