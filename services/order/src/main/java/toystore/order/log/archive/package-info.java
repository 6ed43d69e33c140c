/**
 * The small rows that the store keeps for archived orders after it has dropped their full rows, and
 * the H2 tables for them.
 */
@NullMarked
package toystore.order.log.archive;

import org.jspecify.annotations.NullMarked;
