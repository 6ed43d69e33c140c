/** The certificates of nodes and operators, and encrypted connections between them. */
@NullMarked
package toystore.db.log.tls;

import org.jspecify.annotations.NullMarked;
