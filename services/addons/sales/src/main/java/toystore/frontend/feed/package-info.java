/** The feed of all changes, as pages and as a stream. */
@NullMarked
package toystore.frontend.feed;

import org.jspecify.annotations.NullMarked;
