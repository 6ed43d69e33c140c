/** How a catalog gets a state that it lacks: from another member, a backup or its last host. */
@NullMarked
package toystore.catalog.recovery;

import org.jspecify.annotations.NullMarked;
