/** Finds members that neither work nor end. Every engine uses these classes. */
@NullMarked
package toystore.db.log.watch;

import org.jspecify.annotations.NullMarked;
