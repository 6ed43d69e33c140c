package toystore.toyctl.cli.training;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * Converts the class files of libraries from a format before Java 6 to the format of Java 25. JDK
 * 25 cannot store classes of such an old format in an AOT cache. Each command would therefore read
 * and verify them again, which takes a quarter of the CPU time of a short command.
 */
final class OldClassFiles implements AutoCloseable {
  private static final int VERSION_OFFSET = 6;

  private static final ClassTransform TO_NEW_VERSION =
      // The bodies of methods are written again, with the stack maps that the new format needs.
      ClassTransform.transformingMethodBodies((code, element) -> code.with(element))
          .andThen(
              (type, element) -> {
                if (element instanceof ClassFileVersion) {
                  type.withVersion(ClassFile.JAVA_25_VERSION, 0);
                } else {
                  type.with(element);
                }
              });

  private final URLClassLoader types;
  private final ClassFile format;

  /** Creates a converter for the class files of this jar. */
  OldClassFiles(Path jar) throws IOException {
    types =
        new URLClassLoader(new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader());
    format =
        ClassFile.of(
            ClassFile.StackMapsOption.GENERATE_STACK_MAPS,
            ClassFile.ConstantPoolSharingOption.NEW_POOL,
            ClassFile.ClassHierarchyResolverOption.of(
                ClassHierarchyResolver.ofResourceParsing(types)));
  }

  /** Returns the class file in the new format, or the same bytes if its format is not too old. */
  byte[] convert(byte[] classFile) {
    return ByteBuffer.wrap(classFile).getShort(VERSION_OFFSET) < ClassFile.JAVA_6_VERSION
        ? format.transformClass(format.parse(classFile), TO_NEW_VERSION)
        : classFile;
  }

  @Override
  public void close() throws IOException {
    types.close();
  }
}
