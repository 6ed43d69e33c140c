/** The import and export of product files, and what an import would change. */
@NullMarked
package toystore.toyctl.cli.productfile;

import org.jspecify.annotations.NullMarked;
