/** The settings of a store, and the nodes of which the store consists. */
@NullMarked
package toystore.config;

import org.jspecify.annotations.NullMarked;
