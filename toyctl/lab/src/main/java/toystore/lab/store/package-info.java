/** Throwaway stores, which consist of real processes into which experiments can inject faults. */
@NullMarked
package toystore.lab.store;

import org.jspecify.annotations.NullMarked;
