/** A real S3 server for the tests of backups. */
@NullMarked
package toystore.tests.support.s3;

import org.jspecify.annotations.NullMarked;
