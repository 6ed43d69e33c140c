/**
 * Deterministic simulation of unchanged production classes. A class loader redirects their threads,
 * locks, clocks, random numbers, sockets and fsyncs to one scheduler, whose decisions depend only
 * on a seed.
 */
@NullMarked
package toystore.tests.support.simulation;

import org.jspecify.annotations.NullMarked;
