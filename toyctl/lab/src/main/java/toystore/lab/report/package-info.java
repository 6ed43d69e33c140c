/** HTML pages with charts and tables about experiments. */
@NullMarked
package toystore.lab.report;

import org.jspecify.annotations.NullMarked;
