/** The journal of one replica, which knows each feature only as entries and tables. */
@NullMarked
package toystore.order.journal;

import org.jspecify.annotations.NullMarked;
