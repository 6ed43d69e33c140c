/** How long tests poll, and what a pause of their JVM means. */
@NullMarked
package toystore.tests.support.polling;

import org.jspecify.annotations.NullMarked;
