/**
 * The sales reports, which a front end adds up from pages that it fetches from the order replicas.
 */
@NullMarked
package toystore.sales.frontend.report;

import org.jspecify.annotations.NullMarked;
