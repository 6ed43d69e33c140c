/** Reads and writes product files: the store's own CSV, and those of Shopify and WooCommerce. */
@NullMarked
package toystore.productfile;

import org.jspecify.annotations.NullMarked;
