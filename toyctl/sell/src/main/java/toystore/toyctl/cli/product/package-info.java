/** The commands that show and change products and their stock. */
@NullMarked
package toystore.toyctl.cli.product;

import org.jspecify.annotations.NullMarked;
