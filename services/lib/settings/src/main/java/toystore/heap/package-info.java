/** Keeps the heap of a long-running process small. */
@NullMarked
package toystore.heap;

import org.jspecify.annotations.NullMarked;
