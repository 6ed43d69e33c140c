/** Holds the codecs to the bytes that releases have written. */
@NullMarked
package toystore.tests.support.releases;

import org.jspecify.annotations.NullMarked;
