/** The import and export of product files, and what an import would change. */
@NullMarked
package toystore.sell.cli.productfile;

import org.jspecify.annotations.NullMarked;
