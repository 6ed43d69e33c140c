/** What the routes of several features share. */
@NullMarked
package toystore.sales.frontend.http;

import org.jspecify.annotations.NullMarked;
