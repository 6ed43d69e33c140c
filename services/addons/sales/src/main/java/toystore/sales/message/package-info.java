/**
 * The calls from front ends to order replicas for the sales add-on, and the messages about tickets
 * and call-offs.
 */
@NullMarked
package toystore.sales.message;

import org.jspecify.annotations.NullMarked;
