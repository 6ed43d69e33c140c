/**
 * The engine that runs the replicated log with Apache Ratis. Only this package uses Ratis. {@code
 * docs/internals/design/replication.md} lists the guarantees that every engine must give. Many
 * classes here correct faults of Ratis that would break these guarantees.
 */
@NullMarked
package toystore.db.ratis;

import org.jspecify.annotations.NullMarked;
