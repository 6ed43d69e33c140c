/** How long tests poll. */
@NullMarked
package toystore.tests.polling;

import org.jspecify.annotations.NullMarked;
