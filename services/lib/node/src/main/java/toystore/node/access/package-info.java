/** Decides which requests a node answers, by the certificate or the access token of the client. */
@NullMarked
package toystore.node.access;

import org.jspecify.annotations.NullMarked;
