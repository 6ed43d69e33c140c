package toystore.internal.codec;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a message from whose record a boolean field was removed. Release 2.0.0 still has that
 * field, and its value is always true. For compatibility, nodes still send the value, and accept
 * the message with or without it. So the next release can stop sending it.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface RemovedFlag {
  /**
   * Returns the index of the field that follows the flag. That field must be required, and must not
   * be a boolean.
   */
  int before();
}
