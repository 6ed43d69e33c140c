package toystore.lab.missing;

import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.INIT_NAME;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * A patch to one file on the class path of the nodes. It disables a safety mechanism of the store
 * (a {@link MissingPart}), to demonstrate why the mechanism is needed.
 *
 * <p>The patched copy is written to a directory that precedes the distribution on the class path of
 * a temporary store. So the distribution itself needs no code and no setting that disables these
 * mechanisms.
 */
sealed interface ChangedFile {
  /** Returns the path of the file on the class path. */
  String path();

  /**
   * Returns the patched content of the file.
   *
   * @param signal the marker file that activates the patch. A patched method works normally until
   *     this file exists
   * @throws IllegalStateException if the file does not contain the code that is to be patched
   */
  byte[] change(byte[] original, Path signal);

  /**
   * Activates the patches that were written to this directory, by creating the marker file. The
   * patched methods then return at once without doing their work, even in nodes that are already
   * running.
   */
  static void disableMethodsIn(Path directory) throws IOException {
    Files.createFile(signalIn(directory));
  }

  private static Path signalIn(Path directory) {
    return directory.resolve("methods-are-disabled").toAbsolutePath();
  }

  /**
   * Writes the patched copy of the file below this directory. If a copy already exists there, this
   * patch is applied on top of it.
   */
  default void writeTo(Path directory) throws IOException {
    Path copy = directory.resolve(path());
    byte[] changed =
        change(Files.exists(copy) ? Files.readAllBytes(copy) : original(), signalIn(directory));
    Files.createDirectories(Objects.requireNonNull(copy.getParent()));
    Files.write(copy, changed);
  }

  private byte[] original() throws IOException {
    // This process (toyctl) can read the original file itself, because its class path includes the
    // classes of all kinds of nodes.
    try (InputStream in = ChangedFile.class.getClassLoader().getResourceAsStream(path())) {
      if (in == null) {
        throw new IllegalStateException(path() + " is not on the class path");
      }
      return in.readAllBytes();
    }
  }

  /** The value that a disabled method returns instead of doing its work. */
  enum Result {
    /** No value, for a {@code void} method. */
    NOTHING,
    NULL,
    TRUE,
    FALSE,
    FIRST_PARAMETER;

    private void writeTo(CodeBuilder code, TypeKind type) {
      switch (this) {
        case NOTHING -> {}
        case NULL -> code.aconst_null();
        case TRUE -> code.iconst_1();
        case FALSE -> code.iconst_0();
        case FIRST_PARAMETER -> code.loadLocal(type, code.parameterSlot(0));
      }
      code.return_(type);
    }
  }

  /**
   * A patch to a class file that disables one method once {@link #disableMethodsIn} has been
   * called.
   *
   * @param type the fully qualified name of the class
   * @param method the name of the method, which must not be overloaded
   */
  record Method(String type, String method, Result result) implements ChangedFile {
    @Override
    public String path() {
      return type.replace('.', '/') + ".class";
    }

    @Override
    public byte[] change(byte[] original, Path signal) {
      ClassFile classes = ClassFile.of();
      var model = classes.parse(original);
      List<MethodModel> found = model.methods().stream().filter(this::isChanged).toList();
      if (found.size() != 1) {
        throw new IllegalStateException(type + " does not have exactly one method " + method);
      }
      TypeKind returned = TypeKind.from(found.getFirst().methodTypeSymbol().returnType());
      return classes.transformClass(
          model,
          ClassTransform.transformingMethodBodies(
              this::isChanged, returnEarlyIfExists(signal, returned)));
    }

    /** Inserts {@code if (new File(signal).exists()) return result;} before the method's code. */
    private CodeTransform returnEarlyIfExists(Path signal, TypeKind returned) {
      ClassDesc file = ClassDesc.of(File.class.getName());
      return new CodeTransform() {
        @Override
        public void atStart(CodeBuilder code) {
          code.new_(file)
              .dup()
              .ldc(signal.toString())
              .invokespecial(file, INIT_NAME, MethodTypeDesc.of(CD_void, CD_String))
              .invokevirtual(file, "exists", MethodTypeDesc.of(CD_boolean))
              .ifThen(disabled -> result.writeTo(disabled, returned));
        }

        @Override
        public void accept(CodeBuilder code, CodeElement element) {
          code.with(element);
        }
      };
    }

    private boolean isChanged(MethodModel candidate) {
      return candidate.methodName().equalsString(method);
    }
  }
}
