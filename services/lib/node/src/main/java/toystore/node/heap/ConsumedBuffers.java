package toystore.node.heap;

import io.helidon.common.buffers.DataReader;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/**
 * Unlinks the buffers that a Helidon {@code DataReader} has consumed, so that a young collection
 * can free them. In Helidon 4.5, each buffer refers to the next buffer. Once one buffer has been
 * promoted to the old generation, it keeps all later buffers of the connection alive. They are then
 * promoted too, and only a full collection frees them. Only the thread that reads from the
 * connection may use this object.
 */
public final class ConsumedBuffers {
  private static final VarHandle HEAD = field(DataReader.class, "head");
  private static final VarHandle NEXT = field(HEAD.varType(), "next");

  private @Nullable Object oldest;

  private static VarHandle field(Class<?> owner, String name) {
    try {
      return MethodHandles.privateLookupIn(owner, MethodHandles.lookup())
          .unreflectVarHandle(owner.getDeclaredField(name));
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of Helidon has another list of buffers", e);
    }
  }

  /**
   * Unlinks the buffers that the reader has consumed since the last call. Buffers that it consumes
   * after this call stay in the heap until the next call. Always pass the same reader. The source
   * of that reader must never supply an empty buffer.
   */
  public void unlink(DataReader reader) {
    Object head = HEAD.get(reader);
    while (oldest != null && !oldest.equals(head)) {
      oldest = NEXT.getAndSet(oldest, (Object) null);
    }
    oldest = head;
  }
}
