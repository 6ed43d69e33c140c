/** The replicated state of the catalog: its commands, how it applies them, and its H2 tables. */
@NullMarked
package toystore.catalog.state;

import org.jspecify.annotations.NullMarked;
