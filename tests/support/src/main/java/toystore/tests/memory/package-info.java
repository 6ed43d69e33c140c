/** Shows that a task needs little memory. */
@NullMarked
package toystore.tests.memory;

import org.jspecify.annotations.NullMarked;
