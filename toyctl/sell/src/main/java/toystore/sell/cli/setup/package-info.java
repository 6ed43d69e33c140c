/** What the commands for products, pools and product files share: pools and sale times. */
@NullMarked
package toystore.sell.cli.setup;

import org.jspecify.annotations.NullMarked;
