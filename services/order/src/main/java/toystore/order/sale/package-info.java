/** The journal of checkouts and cancellations: its rules, its tables and its indexes. */
@NullMarked
package toystore.order.sale;

import org.jspecify.annotations.NullMarked;
