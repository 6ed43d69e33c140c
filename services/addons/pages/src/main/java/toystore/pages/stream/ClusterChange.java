package toystore.pages.stream;

/**
 * Something that happened to the nodes of a store.
 *
 * @param timeMs when it happened, on the wall clock of this front end, in milliseconds since 1970.
 *     If no node reports the time, this is when the front end noticed it. A node that stopped
 *     answering did so after its last answer, so "unreachable" has the time of the last answer
 * @param kind "leader", "no-leader", "unreachable", "starting", "ready" or "restock"
 * @param node the node to which it happened; for "no-leader", the name of the group
 * @param text a sentence for people
 */
record ClusterChange(long timeMs, String kind, String node, String text) {}
