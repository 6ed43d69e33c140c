/** What a front end needs of its add-ons. */
@NullMarked
package toystore.frontend.addon;

import org.jspecify.annotations.NullMarked;
