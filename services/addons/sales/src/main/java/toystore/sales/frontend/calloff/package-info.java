/**
 * The public routes that call a pool off, and that record payouts of the refunds that staff owe to
 * buyers.
 */
@NullMarked
package toystore.sales.frontend.calloff;

import org.jspecify.annotations.NullMarked;
