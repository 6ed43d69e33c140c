/** The commands for certificates and access tokens. */
@NullMarked
package toystore.toyctl.cli.security;

import org.jspecify.annotations.NullMarked;
