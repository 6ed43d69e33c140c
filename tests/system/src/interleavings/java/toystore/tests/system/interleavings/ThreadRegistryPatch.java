package toystore.tests.system.interleavings;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Switches off the registry in which the JDK lists all thread pools for thread dumps. The registry
 * is a concurrent hash table with random hash codes. Its number of steps differs between processes,
 * so a seed would not repeat the interleavings of a scenario that has a thread pool.
 */
final class ThreadRegistryPatch {
  private static final String FILE = "jdk/internal/vm/ThreadContainers.class";
  private static final Map<String, Consumer<CodeBuilder>> BODIES =
      Map.of(
          "registerContainer",
          code -> code.aconst_null().areturn(),
          "deregisterContainer",
          CodeBuilder::return_);

  private ThreadRegistryPatch() {}

  /** Writes the changed class into a directory for the option {@code --patch-module java.base}. */
  static void write(Path directory) throws IOException {
    ClassTransform replaceBodies =
        (type, element) -> {
          if (element instanceof MethodModel method
              && BODIES.containsKey(method.methodName().stringValue())) {
            type.withMethodBody(
                method.methodName(),
                method.methodType(),
                method.flags().flagsMask(),
                BODIES.get(method.methodName().stringValue()));
          } else {
            type.with(element);
          }
        };
    ClassFile classFile = ClassFile.of();
    var original = classFile.parse(Path.of(URI.create("jrt:/java.base/" + FILE)));
    Path changed = directory.resolve(FILE);
    Files.createDirectories(changed.getParent());
    Files.write(changed, classFile.transformClass(original, replaceBodies));
  }
}
