/**
 * The endpoints that stop and resume sales after a rollback, that is, when the store lacks sales
 * that its backups contain.
 */
@NullMarked
package toystore.order.loss;

import org.jspecify.annotations.NullMarked;
