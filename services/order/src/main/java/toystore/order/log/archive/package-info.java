/** What remains of archived orders, and its H2 tables. */
@NullMarked
package toystore.order.log.archive;

import org.jspecify.annotations.NullMarked;
