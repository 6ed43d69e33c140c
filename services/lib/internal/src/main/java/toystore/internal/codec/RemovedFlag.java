package toystore.internal.codec;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a message that has an additional boolean field in release 2.0.0, whose value is always
 * true. The record does not declare that field. Nodes still send the value, and accept the message
 * with or without it. So the next release can stop sending it.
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
