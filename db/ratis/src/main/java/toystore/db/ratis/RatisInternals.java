package toystore.db.ratis;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/**
 * Accesses private fields and methods of Ratis 3.3.1 by reflection. This package needs them to
 * correct faults of Ratis for which there is no public API.
 */
final class RatisInternals {
  private RatisInternals() {}

  static Object field(Object owner, String name) {
    try {
      Field field = owner.getClass().getDeclaredField(name);
      field.setAccessible(true);
      return field.get(owner);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of Ratis has no field " + name, e);
    }
  }

  static void set(Object owner, String name, Object value) {
    try {
      Field field = owner.getClass().getDeclaredField(name);
      field.setAccessible(true);
      field.set(owner, value);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of Ratis has no field " + name, e);
    }
  }

  /** Calls a method whose name is unique in its class. */
  static @Nullable Object call(Object owner, String name, Object... arguments) {
    try {
      for (Method method : owner.getClass().getDeclaredMethods()) {
        if (method.getName().equals(name)) {
          method.setAccessible(true);
          return method.invoke(owner, arguments);
        }
      }
      throw new NoSuchMethodException(name);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the method " + name + " of Ratis cannot be called", e);
    }
  }

  /** Passes a call of a proxy on to the object behind it. */
  static @Nullable Object forward(Object target, Method method, Object[] arguments)
      throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
