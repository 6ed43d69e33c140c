/** Measures the latency of each kind of request, with and without the cache and with crashes. */
@NullMarked
package toystore.lab.evaluation;

import org.jspecify.annotations.NullMarked;
