/** The targets that store backups: a directory, or an S3 bucket. */
@NullMarked
package toystore.backup.targets;

import org.jspecify.annotations.NullMarked;
