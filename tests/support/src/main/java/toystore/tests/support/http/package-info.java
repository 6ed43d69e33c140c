/**
 * A client that sends malformed HTTP requests, and a client that listens to server-sent events. The
 * tests of several modules use these clients.
 */
@NullMarked
package toystore.tests.support.http;

import org.jspecify.annotations.NullMarked;
