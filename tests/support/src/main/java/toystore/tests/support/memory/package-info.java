/** Shows that a task needs little memory. */
@NullMarked
package toystore.tests.support.memory;

import org.jspecify.annotations.NullMarked;
