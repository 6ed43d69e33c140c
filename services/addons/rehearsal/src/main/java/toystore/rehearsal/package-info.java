/** Decides when a front end rehearses a sale, and keeps the rehearsal out of the store's way. */
@NullMarked
package toystore.rehearsal;

import org.jspecify.annotations.NullMarked;
