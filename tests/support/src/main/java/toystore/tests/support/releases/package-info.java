/**
 * Checks that the current encoders and decoders are compatible with the bytes that earlier releases
 * have written.
 */
@NullMarked
package toystore.tests.support.releases;

import org.jspecify.annotations.NullMarked;
