/** The public routes that call a pool off, and pay back what staff owe. */
@NullMarked
package toystore.sales.frontend.calloff;

import org.jspecify.annotations.NullMarked;
