/**
 * The process of an order replica, which assembles the replicated state, the features and the
 * endpoints.
 */
@NullMarked
package toystore.order;

import org.jspecify.annotations.NullMarked;
