/** The targets that store backups: a directory, or an S3 bucket. */
@NullMarked
package toystore.backup.place;

import org.jspecify.annotations.NullMarked;
