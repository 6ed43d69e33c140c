/** Moves a stopped store to another engine of the replicated logs. */
@NullMarked
package toystore.deploy.engine;

import org.jspecify.annotations.NullMarked;
