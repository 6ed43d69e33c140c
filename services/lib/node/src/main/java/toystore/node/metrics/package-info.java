/** Counters, gauges and histograms that cost little when a request is measured. */
@NullMarked
package toystore.node.metrics;

import org.jspecify.annotations.NullMarked;
