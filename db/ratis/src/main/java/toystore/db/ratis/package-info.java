/**
 * The engine that runs the replicated log with Apache Ratis. Only this package uses Ratis. {@code
 * docs/internals/design/replication.md} explains what Ratis needs.
 */
@NullMarked
package toystore.db.ratis;

import org.jspecify.annotations.NullMarked;
