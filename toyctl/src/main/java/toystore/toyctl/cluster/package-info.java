/** Exit codes, errors, parallel tasks and text tables, which the other packages of toyctl share. */
@NullMarked
package toystore.toyctl.cluster;

import org.jspecify.annotations.NullMarked;
