/** The replicated order log: its commands and rules, and its state in memory. */
@NullMarked
package toystore.order.log;

import org.jspecify.annotations.NullMarked;
