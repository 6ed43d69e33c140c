/** The rows of the order log: their H2 tables, their readers and their checks. */
@NullMarked
package toystore.order.log.table;

import org.jspecify.annotations.NullMarked;
