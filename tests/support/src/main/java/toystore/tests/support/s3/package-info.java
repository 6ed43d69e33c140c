/** A real server of S3 for the tests of backups. */
@NullMarked
package toystore.tests.support.s3;

import org.jspecify.annotations.NullMarked;
