/** Imports and exports product files, and works out which changes an import would make. */
@NullMarked
package toystore.sell.cli.productfile;

import org.jspecify.annotations.NullMarked;
