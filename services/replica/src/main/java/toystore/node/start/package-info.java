/** Decides whether a member without files belongs to a new group, or has lost its files. */
@NullMarked
package toystore.node.start;

import org.jspecify.annotations.NullMarked;
