/** Worlds in which unchanged members of the built-in engine run on a simulated JDK. */
package toystore.db.raft.simulation;
