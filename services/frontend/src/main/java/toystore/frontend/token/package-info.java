/** Keeps a front end's access tokens in sync with the tokens that the order replicas store. */
@NullMarked
package toystore.frontend.token;

import org.jspecify.annotations.NullMarked;
