/** The report of sales, which a front end adds up from the pages of order replicas. */
@NullMarked
package toystore.frontend.report;

import org.jspecify.annotations.NullMarked;
