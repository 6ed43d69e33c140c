/** The buyers with which a store prepares its code for an opening. */
@NullMarked
package toystore.client.rehearsal;

import org.jspecify.annotations.NullMarked;
