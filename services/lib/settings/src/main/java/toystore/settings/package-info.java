/** The settings of a store, and the nodes of which the store consists. */
@NullMarked
package toystore.settings;

import org.jspecify.annotations.NullMarked;
