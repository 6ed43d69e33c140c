/** Keeps the heap of a long-running process small. */
@NullMarked
package toystore.runtime.heap;

import org.jspecify.annotations.NullMarked;
