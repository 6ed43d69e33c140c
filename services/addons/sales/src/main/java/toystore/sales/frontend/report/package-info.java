/** The report of sales, which a front end adds up from the pages of order replicas. */
@NullMarked
package toystore.sales.frontend.report;

import org.jspecify.annotations.NullMarked;
