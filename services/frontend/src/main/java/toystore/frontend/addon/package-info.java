/** The interfaces through which a front end starts and uses its add-ons. */
@NullMarked
package toystore.frontend.addon;

import org.jspecify.annotations.NullMarked;
