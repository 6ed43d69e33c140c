/**
 * Implements {@code toyctl grade}, a black-box test for any implementation of the toy store, such
 * as a student's. It runs a series of test stages and reports faults such as lost orders.
 */
@NullMarked
package toystore.lab.grade;

import org.jspecify.annotations.NullMarked;
