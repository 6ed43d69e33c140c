/** The code with which the routes of several features forward queries to the order replicas. */
@NullMarked
package toystore.sales.frontend.http;

import org.jspecify.annotations.NullMarked;
