/** Load generators, which also measure latency and throughput. */
@NullMarked
package toystore.lab.load;

import org.jspecify.annotations.NullMarked;
