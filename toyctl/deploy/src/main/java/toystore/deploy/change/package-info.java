/**
 * Changes a store while it serves clients: adds and removes replicas and hosts, moves leadership,
 * and restarts nodes.
 */
@NullMarked
package toystore.deploy.change;

import org.jspecify.annotations.NullMarked;
