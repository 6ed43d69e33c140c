package toystore.pages.stream;

/**
 * An event in the cluster, such as a new leader or a node that has stopped answering.
 *
 * @param timeMs when the event happened, on the wall clock of this front end, in milliseconds since
 *     1970. If no node reports the time, this is when the front end noticed the event. For
 *     "unreachable", it is the time of the node's last answer
 * @param kind "leader", "no-leader", "unreachable", "starting", "ready" or "restock"
 * @param node the node that the event concerns; for "no-leader", the name of the group
 * @param text a human-readable description
 */
record ClusterChange(long timeMs, String kind, String node, String text) {}
