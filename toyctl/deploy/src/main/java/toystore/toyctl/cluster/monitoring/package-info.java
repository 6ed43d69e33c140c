/** Prometheus and Grafana, which toyctl can start beside the store. */
@NullMarked
package toystore.toyctl.cluster.monitoring;

import org.jspecify.annotations.NullMarked;
