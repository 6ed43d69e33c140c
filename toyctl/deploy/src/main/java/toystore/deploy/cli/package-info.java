/** The entry point of the toyctl add-on for servers and hosts. */
@NullMarked
package toystore.deploy.cli;

import org.jspecify.annotations.NullMarked;
