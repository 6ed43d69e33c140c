/**
 * The periodic comparison of hashes with which a running order replica detects that its data differ
 * from those of the other replicas.
 */
@NullMarked
package toystore.order.compare;

import org.jspecify.annotations.NullMarked;
