/**
 * The data that Raft logs, H2 files and backups contain. Every later release must be able to read
 * it.
 */
@NullMarked
package toystore.internal.stored;

import org.jspecify.annotations.NullMarked;
