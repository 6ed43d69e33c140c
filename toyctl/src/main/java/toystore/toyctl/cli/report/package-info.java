/** The command that reports revenue. */
@NullMarked
package toystore.toyctl.cli.report;

import org.jspecify.annotations.NullMarked;
