/** Creates, restores and checks backups of a store. */
@NullMarked
package toystore.backup;

import org.jspecify.annotations.NullMarked;
