package toystore.tests.system.api;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A mapper without any settings, from one release of Jackson. The build copies the jars of the
 * releases that it does not use itself, so that no other test sees them.
 */
record ShopMapper(Object mapper) {
  private static final String JACKSON_3 = "tools.jackson.databind.json.JsonMapper";

  /** This build's Jackson, the oldest one of Spring Boot 4, and that of Spring Boot 3.5. */
  static List<ShopMapper> all() {
    return List.of(
        of(ShopMapper.class.getClassLoader(), JACKSON_3),
        of(loader("target/oldest-jackson"), JACKSON_3),
        of(loader("target/jackson-2"), "com.fasterxml.jackson.databind.ObjectMapper"));
  }

  private static ShopMapper of(ClassLoader loader, String type) {
    try {
      return new ShopMapper(loader.loadClass(type).getConstructor().newInstance());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the build has not copied " + type, e);
    }
  }

  /** Takes Jackson from the jars of a directory, except the annotations that the records have. */
  private static ClassLoader loader(String directory) {
    List<URL> jars = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of(directory))) {
      for (Path jar : files) {
        jars.add(jar.toUri().toURL());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    ClassLoader withoutJackson =
        new ClassLoader(ShopMapper.class.getClassLoader()) {
          @Override
          protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.contains(".jackson.")
                && !name.startsWith("com.fasterxml.jackson.annotation")) {
              throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
          }
        };
    return new URLClassLoader(jars.toArray(URL[]::new), withoutJackson);
  }

  String write(Object value) {
    return (String) call("writeValueAsString", List.of(Object.class), value);
  }

  Object read(String json, Class<?> type) {
    return call("readValue", List.of(String.class, Class.class), json, type);
  }

  private Object call(String method, List<Class<?>> types, Object... arguments) {
    try {
      return mapper
          .getClass()
          .getMethod(method, types.toArray(Class<?>[]::new))
          .invoke(mapper, arguments);
    } catch (InvocationTargetException e) {
      throw new IllegalArgumentException(e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("Jackson has no " + method, e);
    }
  }

  @Override
  public String toString() {
    return "Jackson " + call("version", List.of());
  }
}
