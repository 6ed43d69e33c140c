package toystore.internal.codec;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The number, from 0 to 127, that distinguishes a record from the other records of its sealed
 * interface in CBOR. A number that has been released must never get another meaning.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface CborTag {
  byte value();
}
