/** The front end, which serves the public API: its parts list and the table of its routes. */
@NullMarked
package toystore.frontend;

import org.jspecify.annotations.NullMarked;
