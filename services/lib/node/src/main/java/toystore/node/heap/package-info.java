/** Enlarges the heap of a node for a rush, and frees the buffers of its connections. */
@NullMarked
package toystore.node.heap;

import org.jspecify.annotations.NullMarked;
