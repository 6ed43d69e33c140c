/** The commands that change the replicas of a store, their leader, release or engine. */
@NullMarked
package toystore.deploy.cli.membership;

import org.jspecify.annotations.NullMarked;
