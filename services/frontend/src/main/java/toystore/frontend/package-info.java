/**
 * The front end, which serves the public API. This package starts its parts and lists its routes.
 */
@NullMarked
package toystore.frontend;

import org.jspecify.annotations.NullMarked;
