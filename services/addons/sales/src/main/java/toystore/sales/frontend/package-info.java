/** Assembles the parts of the sales add-on that run in a front end. */
@NullMarked
package toystore.sales.frontend;

import org.jspecify.annotations.NullMarked;
