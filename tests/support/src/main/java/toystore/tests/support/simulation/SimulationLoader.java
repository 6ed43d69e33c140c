package toystore.tests.support.simulation;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/**
 * Loads classes so that they run in a {@link Simulation}. This class loader redirects their uses of
 * the JDK's threads, locks, clocks, random numbers, sockets and fsyncs to the simulation, and
 * changes nothing else. It refuses to load a class that calls a JDK method that would need a
 * replacement but has none.
 */
public final class SimulationLoader extends ReplacingLoader {
  private static final ClassDesc JDK = ClassDesc.of(SimulatedJdk.class.getName());

  private final boolean switchesAtAccesses;
  private final MutableFields mutableFields = new MutableFields(this);

  /**
   * Creates a class loader. {@link ReplacingLoader} explains the other parameters.
   *
   * @param simulated the prefixes of the names of all classes that run in the simulation
   * @param switchesAtAccesses whether simulated threads switch not only at locks and blocking
   *     calls, but also before each access to a field that is not final, and before each call of an
   *     atomic or concurrent class of the JDK. The simulation then finds races on data that no lock
   *     protects, but runs slower
   */
  public SimulationLoader(
      ClassLoader classFiles,
      List<String> simulated,
      Map<String, String> replaced,
      boolean switchesAtAccesses) {
    super(classFiles, simulated, replaced);
    this.switchesAtAccesses = switchesAtAccesses;
  }

  /**
   * Runs one simulation with the given seed, and returns the finished simulation. If the run fails,
   * the error message contains the seed.
   *
   * @param world the class that sets up and runs the simulation. It must have a public constructor
   *     without parameters, and implement {@code LongFunction<Simulation>}
   */
  @SuppressWarnings("unchecked")
  public Simulation run(Class<?> world, long seed) {
    try {
      return ((LongFunction<Simulation>) loadClass(world.getName()).getConstructor().newInstance())
          .apply(seed);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    } catch (AssertionError e) {
      throw new AssertionError("world " + seed + ": " + e.getMessage(), e);
    }
  }

  @Override
  byte[] rewrite(byte[] original) {
    var model = classFile.parse(original);
    ClassDesc self = model.thisClass().asSymbol();
    ClassTransform methods =
        (builder, element) -> {
          if (element instanceof MethodModel method
              && method.flags().has(AccessFlag.SYNCHRONIZED)) {
            SynchronizedMethods.replace(builder, self, method);
          } else {
            builder.with(element);
          }
        };
    byte[] withoutSynchronized = classFile.transformClass(model, methods);
    return classFile.transformClass(
        classFile.parse(withoutSynchronized),
        ClassTransform.transformingMethodBodies((code, element) -> rewrite(self, code, element)));
  }

  private void rewrite(ClassDesc self, CodeBuilder code, CodeElement element) {
    switch (element) {
      case MonitorInstruction monitor ->
          code.invokestatic(
              JDK,
              monitor.opcode() == Opcode.MONITORENTER ? "monitorEnter" : "monitorExit",
              MethodTypeDesc.of(CD_void, CD_Object));
      case NewObjectInstruction created ->
          code.new_(Replacements.ofCreated(created.className().asSymbol()));
      case InvokeInstruction call -> rewriteCall(self, code, call);
      case InvokeDynamicInstruction call -> {
        requireNoReplacedMethod(call);
        call.bootstrapArgs().forEach(SimulationLoader::requireAllowed);
        code.with(call);
      }
      case FieldInstruction access -> {
        if (switchesAtAccesses && mutableFields.isAccessedBy(access)) {
          maySwitch(code);
        }
        code.with(access);
      }
      default -> code.with(element);
    }
  }

  private static void maySwitch(CodeBuilder code) {
    code.invokestatic(JDK, "accessSharedData", MethodTypeDesc.of(CD_void));
  }

  private static void requireAllowed(ConstantDesc argument) {
    if (argument instanceof DirectMethodHandleDesc handle
        && Replacements.isReplaced(handle.owner(), handle.methodName(), handle.invocationType())) {
      throw new UnsupportedOperationException("write a lambda instead of " + handle);
    }
  }

  private void rewriteCall(ClassDesc self, CodeBuilder code, InvokeInstruction call) {
    ClassDesc owner = call.owner().asSymbol();
    String name = call.name().stringValue();
    MethodTypeDesc type = call.typeSymbol();
    if (replace(self, code, call)) {
      return;
    }
    if (name.equals("<init>")) {
      Replacements.requireAllowedToCreate(owner, type);
      code.invokespecial(Replacements.ofCreated(owner), name, type);
    } else if (Replacements.isThreadBuilder(owner)) {
      // Casts the receiver of the call to SimulatedThreadBuilder. The receiver is below the
      // argument on the operand stack, which is why the two are swapped. The cast is needed if the
      // builder came from a method parameter, because this loader leaves the declared type of such
      // a parameter as Thread.Builder.
      if (type.parameterCount() == 1) {
        code.swap().checkcast(Replacements.THREAD_BUILDER).swap();
      }
      code.invokevirtual(Replacements.THREAD_BUILDER, name, Replacements.withThreadBuilder(type));
    } else if (Replacements.isReplaced(owner, name, type)) {
      code.invokestatic(JDK, name, Replacements.withThreadBuilder(withReceiver(call)));
    } else {
      if (switchesAtAccesses && Replacements.isConcurrent(owner)) {
        maySwitch(code);
      }
      code.with((Instruction) call);
    }
  }
}
