/** The sums of blocks of orders and records, with which a report need not read each row. */
@NullMarked
package toystore.order.log.report;

import org.jspecify.annotations.NullMarked;
