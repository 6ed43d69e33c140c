/** The files in which one member stores its Raft log, its vote and the members of its group. */
@NullMarked
package toystore.db.raft.log;

import org.jspecify.annotations.NullMarked;
