/** How a call to a node is declared and encoded, and the calls of the two replicated groups. */
@NullMarked
package toystore.internal.call;

import org.jspecify.annotations.NullMarked;
