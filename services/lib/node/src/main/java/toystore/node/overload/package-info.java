/**
 * Overload control: the queues and limits at which requests wait or are refused under load
 * (docs/internals/design/overload.md).
 */
@NullMarked
package toystore.node.overload;

import org.jspecify.annotations.NullMarked;
