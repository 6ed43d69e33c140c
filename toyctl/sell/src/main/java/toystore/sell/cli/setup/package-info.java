/**
 * Options and helpers that the commands for products, pools and product files have in common,
 * mostly for the sale setup: pools, sale times and descriptions.
 */
@NullMarked
package toystore.sell.cli.setup;

import org.jspecify.annotations.NullMarked;
