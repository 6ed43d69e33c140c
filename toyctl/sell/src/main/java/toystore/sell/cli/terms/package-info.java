/** What the commands for products, pools and product files share: pools and sale times. */
@NullMarked
package toystore.sell.cli.terms;

import org.jspecify.annotations.NullMarked;
