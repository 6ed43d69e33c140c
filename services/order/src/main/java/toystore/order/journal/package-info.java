/**
 * The journal of one replica and its H2 tables, without the rules of the features that write to it.
 */
@NullMarked
package toystore.order.journal;

import org.jspecify.annotations.NullMarked;
