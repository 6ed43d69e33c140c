package toystore.tests.support.simulation;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.FieldModel;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.reflect.AccessFlag;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds out which fields of a class are not final, by reading the class file. The result is cached
 * for each class.
 */
final class MutableFields {
  private final ClassLoader loader;
  private final Map<String, Set<String>> byClass = new HashMap<>();

  /** Creates an instance that reads class files through the given class loader. */
  MutableFields(ClassLoader loader) {
    this.loader = loader;
  }

  /** Returns whether an instruction reads or writes a field that is not final. */
  synchronized boolean isAccessedBy(FieldInstruction access) {
    return byClass
        .computeIfAbsent(access.owner().asInternalName(), this::read)
        .contains(access.name().stringValue());
  }

  private Set<String> read(String className) {
    try (InputStream in = loader.getResourceAsStream(className + ".class")) {
      if (in == null) {
        throw new IllegalStateException("there is no class " + className);
      }
      return ClassFile.of().parse(in.readAllBytes()).fields().stream()
          .filter(field -> !field.flags().has(AccessFlag.FINAL))
          .map(MutableFields::name)
          .collect(Collectors.toSet());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String name(FieldModel field) {
    return field.fieldName().stringValue();
  }
}
