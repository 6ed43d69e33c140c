/**
 * The row of a product or pool, the products' change history, the filters for listings, and the
 * check of the catalog's size limit.
 */
@NullMarked
package toystore.catalog.product;

import org.jspecify.annotations.NullMarked;
