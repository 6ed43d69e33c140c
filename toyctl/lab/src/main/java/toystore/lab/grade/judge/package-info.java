/** Decides from recorded requests and kills what a graded store did wrong. It does no I/O. */
@NullMarked
package toystore.lab.grade.judge;

import org.jspecify.annotations.NullMarked;
