/** The length prefix of the frames on a connection. Several protocols use this package. */
@NullMarked
package toystore.db.log.framing;

import org.jspecify.annotations.NullMarked;
