package toystore.internal.codec;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a message that has one more field in release 2.0.0, whose value is always true. Nodes still
 * send that value, and read the message with or without it. So the next release can stop sending
 * it.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface RemovedFlag {
  /** The index of the field that follows the flag. That field is required, and is no boolean. */
  int before();
}
