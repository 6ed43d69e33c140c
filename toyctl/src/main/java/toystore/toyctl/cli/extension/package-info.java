/** What the laboratory adds to {@code toyctl}, which does not depend on it. */
@NullMarked
package toystore.toyctl.cli.extension;

import org.jspecify.annotations.NullMarked;
