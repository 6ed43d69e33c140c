/** What add-ons give to the core of {@code toyctl}, which depends on none of them. */
@NullMarked
package toystore.toyctl.cli.extension;

import org.jspecify.annotations.NullMarked;
