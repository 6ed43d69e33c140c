/**
 * Lets a test show that a task needs little memory, by running the task in a JVM with a small heap.
 */
@NullMarked
package toystore.tests.support.memory;

import org.jspecify.annotations.NullMarked;
