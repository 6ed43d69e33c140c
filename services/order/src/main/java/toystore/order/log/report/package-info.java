/**
 * Precomputed sums and search indexes for blocks of consecutive orders and journal records, so that
 * reports and searches need not read every row.
 */
@NullMarked
package toystore.order.log.report;

import org.jspecify.annotations.NullMarked;
