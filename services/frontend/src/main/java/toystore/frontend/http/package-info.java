/** What the routes of all features share: bodies, keys, views, links and metrics of reads. */
@NullMarked
package toystore.frontend.http;

import org.jspecify.annotations.NullMarked;
