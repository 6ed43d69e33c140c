package toystore.tests.support.simulation;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;

/**
 * Rewrites the bytecode of a synchronized method so that it uses the simulation's {@link Monitors}
 * instead of the JVM's monitor.
 */
final class SynchronizedMethods {
  private static final ClassDesc JDK = ClassDesc.of(SimulatedJdk.class.getName());
  private static final MethodTypeDesc MONITOR = MethodTypeDesc.of(CD_void, CD_Object);

  private SynchronizedMethods() {}

  /**
   * Moves the body of the method to a new private method. Adds a method with the original name that
   * enters the simulated monitor, calls the private method, and exits the monitor.
   */
  static void replace(ClassBuilder builder, ClassDesc self, MethodModel method) {
    if (method.flags().has(AccessFlag.STATIC)) {
      throw new UnsupportedOperationException("a static synchronized method in " + self);
    }
    String name = method.methodName().stringValue();
    String body = name + "$withMonitor";
    MethodTypeDesc type = method.methodTypeSymbol();
    builder.withMethod(
        body,
        type,
        ClassFile.ACC_PRIVATE | ClassFile.ACC_SYNTHETIC,
        moved -> method.code().ifPresent(moved::with));
    builder.withMethodBody(
        name,
        type,
        method.flags().flagsMask() & ~ClassFile.ACC_SYNCHRONIZED,
        code -> callWithMonitor(code, self, body, type));
  }

  private static void callWithMonitor(
      CodeBuilder code, ClassDesc self, String body, MethodTypeDesc type) {
    code.aload(0).invokestatic(JDK, "monitorEnter", MONITOR);
    code.trying(
        call -> {
          call.aload(0);
          for (int i = 0; i < type.parameterCount(); i++) {
            call.loadLocal(TypeKind.from(type.parameterType(i)), call.parameterSlot(i));
          }
          call.invokespecial(self, body, type);
          call.aload(0).invokestatic(JDK, "monitorExit", MONITOR);
          call.return_(TypeKind.from(type.returnType()));
        },
        catches ->
            catches.catchingAll(
                failed -> failed.aload(0).invokestatic(JDK, "monitorExit", MONITOR).athrow()));
  }
}
