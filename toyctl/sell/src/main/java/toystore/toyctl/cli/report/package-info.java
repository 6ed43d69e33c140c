/** The commands that report revenue, and the bookings behind their sums. */
@NullMarked
package toystore.toyctl.cli.report;

import org.jspecify.annotations.NullMarked;
