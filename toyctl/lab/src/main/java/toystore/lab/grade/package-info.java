/** Tests anybody's toy store from outside, in stages, and reports what it loses. */
@NullMarked
package toystore.lab.grade;

import org.jspecify.annotations.NullMarked;
