/** A Spring Boot shop that sells a limited drop, and keeps its books from the feed. */
@NullMarked
package toystore.spring;

import org.jspecify.annotations.NullMarked;
