/** Puts the pages and the streams of a front end together. */
@NullMarked
package toystore.frontend.web;

import org.jspecify.annotations.NullMarked;
