/** A workload of concurrent clients, and checkers of what the clients observe. */
@NullMarked
package toystore.lab.check;

import org.jspecify.annotations.NullMarked;
