/** The commands that buy a product and show orders. */
@NullMarked
package toystore.toyctl.cli.order;

import org.jspecify.annotations.NullMarked;
