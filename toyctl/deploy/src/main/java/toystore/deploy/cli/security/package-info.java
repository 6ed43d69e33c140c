/** The commands for certificates and access tokens. */
@NullMarked
package toystore.deploy.cli.security;

import org.jspecify.annotations.NullMarked;
