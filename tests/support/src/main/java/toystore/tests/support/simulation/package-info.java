/**
 * Deterministic simulation of unchanged production classes: a class loader redirects their threads,
 * locks, clocks, random numbers, sockets and syncs to one seeded scheduler.
 */
@NullMarked
package toystore.tests.support.simulation;

import org.jspecify.annotations.NullMarked;
