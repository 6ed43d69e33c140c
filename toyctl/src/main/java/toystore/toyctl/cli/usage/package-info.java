/** The help texts of toyctl, and the messages about arguments that cannot be parsed. */
@NullMarked
package toystore.toyctl.cli.usage;

import org.jspecify.annotations.NullMarked;
