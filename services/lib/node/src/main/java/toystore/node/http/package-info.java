/** The HTTP server of a node, with its routes, error responses, limits, health and metrics. */
@NullMarked
package toystore.node.http;

import org.jspecify.annotations.NullMarked;
