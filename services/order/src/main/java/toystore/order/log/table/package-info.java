/** The H2 tables of the orders, and the classes that read them and check them for damage. */
@NullMarked
package toystore.order.log.table;

import org.jspecify.annotations.NullMarked;
