/** Tells members that hang from members that are slow. Every engine uses these classes. */
@NullMarked
package toystore.db.log.watch;

import org.jspecify.annotations.NullMarked;
