/** The row of a product or pool, its history, and which rows a list or a catalog takes. */
@NullMarked
package toystore.catalog.product;

import org.jspecify.annotations.NullMarked;
