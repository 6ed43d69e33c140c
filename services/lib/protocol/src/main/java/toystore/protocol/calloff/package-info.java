/** The messages and log entries with which a pool is called off, and cash is paid back. */
@NullMarked
package toystore.protocol.calloff;

import org.jspecify.annotations.NullMarked;
