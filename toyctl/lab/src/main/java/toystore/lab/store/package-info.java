/**
 * Temporary ("throwaway") stores for experiments. Their nodes are real processes, into which an
 * experiment can inject faults.
 */
@NullMarked
package toystore.lab.store;

import org.jspecify.annotations.NullMarked;
