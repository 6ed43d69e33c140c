/**
 * Reads the YAML file that describes a graded store, copies the store's folder, and runs its
 * processes.
 */
@NullMarked
package toystore.lab.grade.nodes;

import org.jspecify.annotations.NullMarked;
