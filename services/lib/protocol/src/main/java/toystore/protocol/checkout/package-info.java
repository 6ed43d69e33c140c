/** The rows and messages of checkouts and cancellations (docs/internals/design/checkout.md). */
@NullMarked
package toystore.protocol.checkout;

import org.jspecify.annotations.NullMarked;
