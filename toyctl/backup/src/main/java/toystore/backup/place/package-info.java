/** The places that keep backups: a directory, or a bucket of S3. */
@NullMarked
package toystore.backup.place;

import org.jspecify.annotations.NullMarked;
