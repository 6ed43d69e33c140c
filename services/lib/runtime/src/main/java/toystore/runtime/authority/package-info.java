/** Issues the certificates of nodes and operators, and the tokens of clients. */
@NullMarked
package toystore.runtime.authority;

import org.jspecify.annotations.NullMarked;
