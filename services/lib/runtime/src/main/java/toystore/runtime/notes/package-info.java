/** What a data directory says about its backups, its losses and its rescue. */
@NullMarked
package toystore.runtime.notes;

import org.jspecify.annotations.NullMarked;
