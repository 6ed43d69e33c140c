/** The certificates of nodes and operators, and encrypted connections between them. */
@NullMarked
package toystore.tls;

import org.jspecify.annotations.NullMarked;
