/**
 * Enlarges the heap of a node during a peak of sales, and frees the consumed buffers of its
 * connections.
 */
@NullMarked
package toystore.node.heap;

import org.jspecify.annotations.NullMarked;
