/** The add-on that adds the web pages and the event streams to a front end. */
@NullMarked
package toystore.pages;

import org.jspecify.annotations.NullMarked;
