/** The process of a node: its command line arguments, its directory, and how it ends. */
@NullMarked
package toystore.node;

import org.jspecify.annotations.NullMarked;
