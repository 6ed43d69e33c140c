/** The feed of all changes, as pages and as a stream. */
@NullMarked
package toystore.sales.frontend.feed;

import org.jspecify.annotations.NullMarked;
