/** Keeps the access tokens of a front end equal to those of the order log. */
@NullMarked
package toystore.frontend.token;

import org.jspecify.annotations.NullMarked;
