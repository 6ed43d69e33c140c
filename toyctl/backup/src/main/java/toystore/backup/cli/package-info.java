/** The entry of the add-on for backups, with its commands: backups, archives and {@code heal}. */
@NullMarked
package toystore.backup.cli;

import org.jspecify.annotations.NullMarked;
