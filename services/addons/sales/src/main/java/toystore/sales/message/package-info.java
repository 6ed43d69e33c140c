/** The messages about tickets and call-offs from a front end to the order leader. */
@NullMarked
package toystore.sales.message;

import org.jspecify.annotations.NullMarked;
