/** The store's page and the console of the cluster. */
@NullMarked
package toystore.page;

import org.jspecify.annotations.NullMarked;
