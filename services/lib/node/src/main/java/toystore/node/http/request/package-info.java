/**
 * Checks each HTTP request before Helidon parses it. Helidon therefore finds the correct end of
 * each request, and never interprets a body as a request.
 */
@NullMarked
package toystore.node.http.request;

import org.jspecify.annotations.NullMarked;
