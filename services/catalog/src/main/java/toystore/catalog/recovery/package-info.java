/**
 * How a catalog gets state that it lacks: from another member, from a backup, or from the orders on
 * the last surviving host.
 */
@NullMarked
package toystore.catalog.recovery;

import org.jspecify.annotations.NullMarked;
