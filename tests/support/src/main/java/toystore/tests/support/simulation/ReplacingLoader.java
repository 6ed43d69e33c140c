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
 * A class loader that loads its own copies of some classes, and redirects their calls of selected
 * methods to static replacement methods. A test can thus observe or stub a method, even if the
 * production code offers no interface for that.
 */
public class ReplacingLoader extends ClassLoader {
  /** The class loader that provides the original class files, without a {@link PlantedFault}. */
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
   * @param classFiles the source of the class files: {@link #UNCHANGED}, or the result of {@link
   *     PlantedFault#classFiles}
   * @param loaded the name prefixes of the classes of which this class loader loads its own copies
   * @param replaced maps the fully qualified name of each method to replace to the name of the
   *     class that contains its replacement. The replacement is a static method with the same name.
   *     If the original is an instance method, the replacement gets the receiver as its first
   *     parameter. Calls within the replacement's own class are not redirected, so the replacement
   *     can call the original
   */
  public ReplacingLoader(
      ClassLoader classFiles, List<String> loaded, Map<String, String> replaced) {
    super(classFiles);
    this.loaded = List.copyOf(loaded);
    this.replaced = Map.copyOf(replaced);
  }

  @Override
  protected final Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    // Always leaves the package of TestPorts to the parent class loader. TestPorts reserves a range
    // of ports when it is initialized, and only a few such ranges exist for all test JVMs. Each
    // further copy of the class would use up another range.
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

  /** Returns a copy of a class file in which the calls of the replaced methods are redirected. */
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

  /**
   * Throws an exception if the instruction is a method reference, such as {@code object::method},
   * to a replaced method. This class loader can redirect only direct calls.
   */
  final void requireNoReplacedMethod(InvokeDynamicInstruction call) {
    for (var argument : call.bootstrapArgs()) {
      if (argument instanceof DirectMethodHandleDesc handle
          && replaced.containsKey(Replacements.name(handle.owner()) + "." + handle.methodName())) {
        throw new UnsupportedOperationException("write a lambda instead of " + handle);
      }
    }
  }

  /**
   * Emits a call of the replacement and returns true, if the called method is replaced. Otherwise
   * emits nothing and returns false.
   */
  final boolean replace(ClassDesc self, CodeBuilder code, InvokeInstruction call) {
    ClassDesc owner = call.owner().asSymbol();
    String name = call.name().stringValue();
    String replacement = replaced.get(Replacements.name(owner) + "." + name);
    if (replacement == null || replacement.equals(Replacements.name(self))) {
      return false;
    }
    code.invokestatic(ClassDesc.of(replacement), name, withReceiver(call));
    return true;
  }

  /**
   * Returns the signature of the static method that replaces the called method. For an instance
   * method, the receiver becomes the first parameter.
   */
  static MethodTypeDesc withReceiver(InvokeInstruction call) {
    MethodTypeDesc type = call.typeSymbol();
    return call.opcode() == Opcode.INVOKESTATIC
        ? type
        : type.insertParameterTypes(0, call.owner().asSymbol());
  }
}
