/** The access tokens as the order log keeps them, and the messages about them. */
@NullMarked
package toystore.protocol.token;

import org.jspecify.annotations.NullMarked;
