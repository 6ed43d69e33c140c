/** An interactive throwaway store: its load, its console and the actions of the console. */
@NullMarked
package toystore.lab.demo;

import org.jspecify.annotations.NullMarked;
