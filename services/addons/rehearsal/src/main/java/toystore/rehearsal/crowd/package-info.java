/** The buyers with which a store prepares its code for an opening. */
@NullMarked
package toystore.rehearsal.crowd;

import org.jspecify.annotations.NullMarked;
