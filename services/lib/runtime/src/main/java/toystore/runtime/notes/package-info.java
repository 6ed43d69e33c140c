/**
 * Reads the notes about backups and lost sales that toyctl keeps in a data directory, and builds
 * the commands that repair a damaged store.
 */
@NullMarked
package toystore.runtime.notes;

import org.jspecify.annotations.NullMarked;
