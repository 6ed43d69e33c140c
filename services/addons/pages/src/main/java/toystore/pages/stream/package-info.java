/**
 * Server-sent events: streams of orders, products and the state of the cluster. All streams of a
 * front end share one reader for each kind of data.
 */
@NullMarked
package toystore.pages.stream;

import org.jspecify.annotations.NullMarked;
