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
 * A file of the nodes, with one change. The changed copy is in a directory that precedes the
 * distribution on the class path of a throwaway store. Therefore the distribution contains no code
 * and no setting for missing parts.
 */
sealed interface ChangedFile {
  /** The path of the file on the class path. */
  String path();

  /**
   * Applies the change.
   *
   * @param signal a changed method still does its work while this file does not exist
   * @throws IllegalStateException if the file does not contain what the change replaces
   */
  byte[] change(byte[] original, Path signal);

  /** From now on, the changed methods below this directory do no work, also in running nodes. */
  static void disableMethodsIn(Path directory) throws IOException {
    Files.createFile(signalIn(directory));
  }

  private static Path signalIn(Path directory) {
    return directory.resolve("methods-are-disabled").toAbsolutePath();
  }

  /** Writes the changed copy of the file below this directory, and keeps its earlier changes. */
  default void writeTo(Path directory) throws IOException {
    Path copy = directory.resolve(path());
    byte[] changed =
        change(Files.exists(copy) ? Files.readAllBytes(copy) : original(), signalIn(directory));
    Files.createDirectories(Objects.requireNonNull(copy.getParent()));
    Files.write(copy, changed);
  }

  private byte[] original() throws IOException {
    // The class path of toyctl contains all nodes.
    try (InputStream in = ChangedFile.class.getClassLoader().getResourceAsStream(path())) {
      if (in == null) {
        throw new IllegalStateException(path() + " is not on the class path");
      }
      return in.readAllBytes();
    }
  }

  /** What a changed method returns, instead of doing its work. */
  enum Result {
    /** Nothing; the method has no result. */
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
   * A class in which one method does no work after {@link #disableMethodsIn} was called.
   *
   * @param type the full name of the class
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
