/** Sale times: how sales open and close as time passes, and which opening or close comes next. */
@NullMarked
package toystore.catalog.times;

import org.jspecify.annotations.NullMarked;
