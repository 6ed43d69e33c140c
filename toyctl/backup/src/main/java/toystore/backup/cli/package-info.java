/**
 * The toyctl commands {@code backup}, {@code archive} and {@code heal}, and the add-on that
 * registers them.
 */
@NullMarked
package toystore.backup.cli;

import org.jspecify.annotations.NullMarked;
