package toystore.pages.stream;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import toystore.runtime.cluster.ClusterState;
import toystore.runtime.cluster.Verdict;

/**
 * The source of the verdict, which says whether people can buy. It serves web pages that do not
 * need the whole state of the nodes.
 */
final class VerdictSource implements StateSource {
  private final Callable<ClusterState> reader;
  private @Nullable Verdict previous;

  VerdictSource(Callable<ClusterState> reader) {
    this.reader = reader;
  }

  @Override
  public Update read() throws Exception {
    Verdict verdict = reader.call().verdict();
    byte[] event = SseEvent.of("verdict", verdict);
    boolean changed = !verdict.equals(previous);
    previous = verdict;
    return new Update(() -> event, () -> changed ? event : new byte[0]);
  }
}
