/** The encodings of values: strict JSON, and CBOR with its own reader and writer. */
@NullMarked
package toystore.internal.codec;

import org.jspecify.annotations.NullMarked;
