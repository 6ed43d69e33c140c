/** The pages from which a front end adds up a report of sales. */
@NullMarked
package toystore.sales.order.report;

import org.jspecify.annotations.NullMarked;
