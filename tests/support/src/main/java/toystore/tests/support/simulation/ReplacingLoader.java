package toystore.tests.support.simulation;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.Map;

/**
 * Loads classes again, and replaces some of their methods. A test can thus observe the calls of a
 * method, or stand in for it, in classes that have no interface for this purpose.
 */
public class ReplacingLoader extends ClassLoader {
  /** Provides the class files as they were built. */
  public static final ClassLoader UNCHANGED = ReplacingLoader.class.getClassLoader();

  final ClassFile classFile =
      ClassFile.of(
          ClassFile.ClassHierarchyResolverOption.of(
              ClassHierarchyResolver.defaultResolver()
                  .orElse(ClassHierarchyResolver.ofResourceParsing(UNCHANGED))));

  private final List<String> loaded;
  private final Map<String, String> replaced;

  /**
   * Creates a class loader.
   *
   * @param classFiles {@link #UNCHANGED}, or {@link PlantedFault#classFiles}
   * @param loaded the prefixes of the names of all classes that this class loader loads
   * @param replaced for the full name of a method, the name of a class with a static method of the
   *     same name, which is called instead. If the method belongs to an object, this object is the
   *     first parameter of the static method. Calls in the class with the static method itself are
   *     not replaced
   */
  public ReplacingLoader(
      ClassLoader classFiles, List<String> loaded, Map<String, String> replaced) {
    super(classFiles);
    this.loaded = List.copyOf(loaded);
    this.replaced = Map.copyOf(replaced);
  }

  @Override
  protected final Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    // Each copy of TestPorts would reserve one of the few regions of ports.
    if (loaded.stream().noneMatch(name::startsWith)
        || name.startsWith("toystore.tests.support.ports.")) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> found = findLoadedClass(name);
      return found == null ? findClass(name) : found;
    }
  }

  @Override
  protected final Class<?> findClass(String name) throws ClassNotFoundException {
    try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] rewritten = rewrite(in.readAllBytes());
      return defineClass(name, rewritten, 0, rewritten.length);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the class file of a class with the replaced calls. */
  byte[] rewrite(byte[] original) {
    if (replaced.isEmpty()) {
      return original;
    }
    var model = classFile.parse(original);
    ClassDesc self = model.thisClass().asSymbol();
    return classFile.transformClass(
        model,
        ClassTransform.transformingMethodBodies((code, element) -> rewrite(self, code, element)));
  }

  private void rewrite(ClassDesc self, CodeBuilder code, CodeElement element) {
    if (element instanceof InvokeDynamicInstruction call) {
      requireNoReplacedMethod(call);
    }
    if (!(element instanceof InvokeInstruction call && replace(self, code, call))) {
      code.with(element);
    }
  }

  /** Refuses references such as {@code object::method}, which this class loader cannot replace. */
  final void requireNoReplacedMethod(InvokeDynamicInstruction call) {
    for (var argument : call.bootstrapArgs()) {
      if (argument instanceof DirectMethodHandleDesc handle
          && replaced.containsKey(Replacements.name(handle.owner()) + "." + handle.methodName())) {
        throw new UnsupportedOperationException("write a lambda instead of " + handle);
      }
    }
  }

  /** Writes the call of the replacement, if the called method is replaced. */
  final boolean replace(ClassDesc self, CodeBuilder code, InvokeInstruction call) {
    ClassDesc owner = call.owner().asSymbol();
    String name = call.name().stringValue();
    String replacement = replaced.get(Replacements.name(owner) + "." + name);
    if (replacement == null || replacement.equals(Replacements.name(self))) {
      return false;
    }
    code.invokestatic(ClassDesc.of(replacement), name, withObject(call));
    return true;
  }

  /** The type of a static method that replaces the called method. */
  static MethodTypeDesc withObject(InvokeInstruction call) {
    MethodTypeDesc type = call.typeSymbol();
    return call.opcode() == Opcode.INVOKESTATIC
        ? type
        : type.insertParameterTypes(0, call.owner().asSymbol());
  }
}
