/** Keeps the files of failed tests. */
@NullMarked
package toystore.tests.support.files;

import org.jspecify.annotations.NullMarked;
