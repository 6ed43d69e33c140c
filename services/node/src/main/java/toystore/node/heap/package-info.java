/** Keeps the heap of a node small, and enlarges it for a rush. */
@NullMarked
package toystore.node.heap;

import org.jspecify.annotations.NullMarked;
