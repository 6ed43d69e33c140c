/** The optional log lines that report what a node has done for each request. */
@NullMarked
package toystore.node.requestlog;

import org.jspecify.annotations.NullMarked;
