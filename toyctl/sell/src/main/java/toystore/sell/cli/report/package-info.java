/** The commands that report revenue, and the bookings behind their sums. */
@NullMarked
package toystore.sell.cli.report;

import org.jspecify.annotations.NullMarked;
