/**
 * The replicated state of the order replicas: the commands of their Raft log, the rules that apply
 * the commands, and the state in memory.
 */
@NullMarked
package toystore.order.log;

import org.jspecify.annotations.NullMarked;
