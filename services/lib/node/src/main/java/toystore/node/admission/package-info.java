/** Where a request waits or is refused under load (docs/internals/design/admission.md). */
@NullMarked
package toystore.node.admission;

import org.jspecify.annotations.NullMarked;
