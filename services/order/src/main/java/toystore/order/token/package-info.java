/** Access tokens in the journal, and the keys that each client then has for itself. */
@NullMarked
package toystore.order.token;

import org.jspecify.annotations.NullMarked;
