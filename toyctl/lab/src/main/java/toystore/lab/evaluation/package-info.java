/**
 * Measures the latency of each kind of request with the cache, without the cache, and while
 * replicas crash.
 */
@NullMarked
package toystore.lab.evaluation;

import org.jspecify.annotations.NullMarked;
