/** Counters, gauges and histograms that add little overhead to a request. */
@NullMarked
package toystore.node.metrics;

import org.jspecify.annotations.NullMarked;
