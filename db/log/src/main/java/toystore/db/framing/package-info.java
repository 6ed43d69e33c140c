/** The length prefix of the frames on a connection. Several protocols use this package. */
@NullMarked
package toystore.db.framing;

import org.jspecify.annotations.NullMarked;
