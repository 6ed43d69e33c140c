/**
 * The commands that report revenue, and that list the individual sales, refunds and payouts behind
 * it.
 */
@NullMarked
package toystore.sell.cli.report;

import org.jspecify.annotations.NullMarked;
