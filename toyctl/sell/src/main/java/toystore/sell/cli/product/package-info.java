/** The commands that show and change products and their stock. */
@NullMarked
package toystore.sell.cli.product;

import org.jspecify.annotations.NullMarked;
