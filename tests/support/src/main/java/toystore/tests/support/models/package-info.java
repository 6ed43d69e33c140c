/** Searches all states of a protocol model. The tests of several modules use this search. */
@NullMarked
package toystore.tests.support.models;

import org.jspecify.annotations.NullMarked;
