/** Makes a store, or a backup, from the stopped replicas of one host. */
@NullMarked
package toystore.backup.recovery;

import org.jspecify.annotations.NullMarked;
