/** The file that describes a graded store, the copies of its folder, and its processes. */
@NullMarked
package toystore.lab.grade.nodes;

import org.jspecify.annotations.NullMarked;
