/** Serves the web pages: the store's page, the console, the box office and the door page. */
@NullMarked
package toystore.pages.page;

import org.jspecify.annotations.NullMarked;
