/**
 * The interfaces through which add-on modules extend {@code toyctl}. The core does not depend on
 * any add-on.
 */
@NullMarked
package toystore.toyctl.cli.extension;

import org.jspecify.annotations.NullMarked;
