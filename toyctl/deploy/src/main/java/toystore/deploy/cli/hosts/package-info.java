/** The commands with which a person sets up a store on one server or on several hosts. */
@NullMarked
package toystore.deploy.cli.hosts;

import org.jspecify.annotations.NullMarked;
