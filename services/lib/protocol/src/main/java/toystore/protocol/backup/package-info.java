/** The files of a backup, which nodes and {@code toyctl} read and write. */
@NullMarked
package toystore.protocol.backup;

import org.jspecify.annotations.NullMarked;
