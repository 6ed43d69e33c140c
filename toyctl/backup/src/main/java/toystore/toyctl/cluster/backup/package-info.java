/** Creates, restores and checks backups of a store. */
@NullMarked
package toystore.toyctl.cluster.backup;

import org.jspecify.annotations.NullMarked;
