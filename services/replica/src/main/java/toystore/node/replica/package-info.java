/**
 * The membership of a node in a replicated group: the start of the member, the rebuilding of lost
 * files, and the rules for answering requests.
 */
@NullMarked
package toystore.node.replica;

import org.jspecify.annotations.NullMarked;
