/** Holds on stock: the rules for purchases and baskets, and the holds that have ended. */
@NullMarked
package toystore.catalog.hold;

import org.jspecify.annotations.NullMarked;
