/** The rows and messages of checkouts and cancellations (docs/internals/design/checkout.md). */
@NullMarked
package toystore.protocol.sale;

import org.jspecify.annotations.NullMarked;
