/** The types, limits, paths and headers of the HTTP interfaces. */
@NullMarked
package toystore.protocol.api;

import org.jspecify.annotations.NullMarked;
