/** Where a request waits or is refused under load (docs/internals/design/overload.md). */
@NullMarked
package toystore.node.overload;

import org.jspecify.annotations.NullMarked;
