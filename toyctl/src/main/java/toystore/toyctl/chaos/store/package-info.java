/** Throwaway stores, which consist of real processes into which experiments can inject faults. */
@NullMarked
package toystore.toyctl.chaos.store;

import org.jspecify.annotations.NullMarked;
