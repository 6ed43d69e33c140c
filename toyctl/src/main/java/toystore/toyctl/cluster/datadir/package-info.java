/**
 * The files that toyctl keeps in a data directory: run files (each describes the process of one
 * node), the nodes' log files, and {@code cluster.json}.
 */
@NullMarked
package toystore.toyctl.cluster.datadir;

import org.jspecify.annotations.NullMarked;
