/** Puts the add-on's parts of a front end together. */
@NullMarked
package toystore.sales.frontend;

import org.jspecify.annotations.NullMarked;
