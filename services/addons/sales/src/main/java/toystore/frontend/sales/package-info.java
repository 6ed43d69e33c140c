/** Puts the add-on's parts of a front end together. */
@NullMarked
package toystore.frontend.sales;

import org.jspecify.annotations.NullMarked;
