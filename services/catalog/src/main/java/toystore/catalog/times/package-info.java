/** Sale times: how they pass, and which opening or close comes next. */
@NullMarked
package toystore.catalog.times;

import org.jspecify.annotations.NullMarked;
