/** Reads the pages from which a front end adds up the sales reports. */
@NullMarked
package toystore.sales.order.report;

import org.jspecify.annotations.NullMarked;
