/** Queries for products, from the cache or the catalog, and changes of products. */
@NullMarked
package toystore.frontend.product;

import org.jspecify.annotations.NullMarked;
