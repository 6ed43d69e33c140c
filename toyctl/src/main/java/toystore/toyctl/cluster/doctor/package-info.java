/** Checks whether this host and the settings are suitable for a store. */
@NullMarked
package toystore.toyctl.cluster.doctor;

import org.jspecify.annotations.NullMarked;
