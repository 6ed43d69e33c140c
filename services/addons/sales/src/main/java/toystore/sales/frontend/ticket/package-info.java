/** The front end's routes that read tickets, admit them, and replace their codes. */
@NullMarked
package toystore.sales.frontend.ticket;

import org.jspecify.annotations.NullMarked;
