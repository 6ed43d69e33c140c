/** HTML pages with charts and tables about experiments. */
@NullMarked
package toystore.toyctl.chaos.report;

import org.jspecify.annotations.NullMarked;
