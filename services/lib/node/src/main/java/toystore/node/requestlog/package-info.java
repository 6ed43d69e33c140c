/** The lines in which a node tells what it has done for each request. */
@NullMarked
package toystore.node.requestlog;

import org.jspecify.annotations.NullMarked;
