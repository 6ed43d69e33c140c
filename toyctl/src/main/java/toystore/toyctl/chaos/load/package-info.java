/** Load generators, which also measure latency and throughput. */
@NullMarked
package toystore.toyctl.chaos.load;

import org.jspecify.annotations.NullMarked;
