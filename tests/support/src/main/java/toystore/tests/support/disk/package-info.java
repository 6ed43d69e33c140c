/**
 * An in-memory disk on which a test can simulate power losses, I/O errors and hanging operations.
 */
@NullMarked
package toystore.tests.support.disk;

import org.jspecify.annotations.NullMarked;
