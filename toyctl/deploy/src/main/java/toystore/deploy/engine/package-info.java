/** Converts the Raft logs of a stopped store to another engine. */
@NullMarked
package toystore.deploy.engine;

import org.jspecify.annotations.NullMarked;
