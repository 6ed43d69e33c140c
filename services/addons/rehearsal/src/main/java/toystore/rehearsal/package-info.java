/**
 * Decides when a front end runs a rehearsal (a simulated sale that warms up the JVMs), and keeps
 * the rehearsal from disturbing the real store.
 */
@NullMarked
package toystore.rehearsal;

import org.jspecify.annotations.NullMarked;
