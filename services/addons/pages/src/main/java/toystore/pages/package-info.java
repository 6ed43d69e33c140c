/** Puts the pages and the streams of a front end together. */
@NullMarked
package toystore.pages;

import org.jspecify.annotations.NullMarked;
