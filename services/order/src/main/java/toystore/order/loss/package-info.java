/** The stop of sales in a store that lacks sales which its backups have. */
@NullMarked
package toystore.order.loss;

import org.jspecify.annotations.NullMarked;
