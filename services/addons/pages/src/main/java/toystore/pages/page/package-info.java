/** The store's page and the console of the cluster. */
@NullMarked
package toystore.pages.page;

import org.jspecify.annotations.NullMarked;
