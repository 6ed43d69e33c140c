/**
 * Experiments that show why the store needs a safety mechanism, such as fsync. Each experiment
 * starts a temporary store without the mechanism, and injects the faults that make this store break
 * one of its guarantees.
 */
@NullMarked
package toystore.lab.missing;

import org.jspecify.annotations.NullMarked;
