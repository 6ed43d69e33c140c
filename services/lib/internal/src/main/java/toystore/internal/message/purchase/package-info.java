/** The purchases that front ends send to the order leader, and the leader's answers. */
@NullMarked
package toystore.internal.message.purchase;

import org.jspecify.annotations.NullMarked;
