/** Exceptions for refused requests and refused starts, and the responses to failed requests. */
@NullMarked
package toystore.node.failure;

import org.jspecify.annotations.NullMarked;
