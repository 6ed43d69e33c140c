/** Prometheus and Grafana, which toyctl can start beside the store. */
@NullMarked
package toystore.deploy.monitoring;

import org.jspecify.annotations.NullMarked;
