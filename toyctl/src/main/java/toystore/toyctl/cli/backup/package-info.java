/** The commands that protect the data: backups, archives and the comparison of replicas. */
@NullMarked
package toystore.toyctl.cli.backup;

import org.jspecify.annotations.NullMarked;
