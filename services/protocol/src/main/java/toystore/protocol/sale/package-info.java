/** The rows and messages of checkouts and cancellations (docs/design/checkout.md). */
@NullMarked
package toystore.protocol.sale;

import org.jspecify.annotations.NullMarked;
