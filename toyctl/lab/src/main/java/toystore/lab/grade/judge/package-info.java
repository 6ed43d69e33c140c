/**
 * Analyzes the recorded requests and kills to find the faults of a graded store. This package does
 * no I/O.
 */
@NullMarked
package toystore.lab.grade.judge;

import org.jspecify.annotations.NullMarked;
