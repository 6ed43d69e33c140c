/**
 * An interactive demo on a temporary store. It generates load and serves a web console in which the
 * user can kill, pause and cut off nodes.
 */
@NullMarked
package toystore.lab.demo;

import org.jspecify.annotations.NullMarked;
