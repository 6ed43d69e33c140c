/** The pages in which a replica receives missed orders, from another member or a backup. */
@NullMarked
package toystore.order.log.catchup;

import org.jspecify.annotations.NullMarked;
