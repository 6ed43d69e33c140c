package toystore.toyctl.cluster.status;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import toystore.internal.message.NodeStatus;
import toystore.runtime.notes.Rescues;
import toystore.settings.StoreConfig;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.datadir.RunFile;
import toystore.toyctl.cluster.datadir.ServedDirectory;
import toystore.toyctl.cluster.datadir.StartedProcesses;

/**
 * Advises the user how to rescue a store whose files were deleted or moved while its nodes were
 * running.
 */
final class LostFilesAdvice {
  private LostFilesAdvice() {}

  /** The advice, or empty if no running node has lost files. */
  static Optional<String> of(StoreConfig config, Path data, Collection<NodeObservation> nodes) {
    List<NodeObservation> refusing =
        nodes.stream().filter(LostFilesAdvice::refusesChanges).toList();
    // If the data directory was moved, its running nodes appear to belong to another store, so none
    // of them is observed as running. In that case, search the process list for nodes that were
    // started with this path.
    Stream<Long> pids =
        nodes.stream().anyMatch(NodeObservation::running)
            ? refusing.stream().flatMap(node -> Stream.ofNullable(node.run())).map(RunFile::pid)
            : StartedProcesses.of(data).all().stream().map(started -> started.process().pid());
    return pids.flatMap(pid -> ServedDirectory.move(pid).stream())
        .findFirst()
        .map(LostFilesAdvice::moved)
        .or(() -> refusing.stream().findFirst().map(_ -> lost(config, data, nodes)));
  }

  private static boolean refusesChanges(NodeObservation node) {
    NodeStatus status = node.status();
    return status != null && status.details().lostFiles() != null;
  }

  private static String moved(ServedDirectory.Move move) {
    String to = ShellWord.quoted(move.to());
    return move.from()
        + " was moved to "
        + move.to()
        + " while its nodes ran, so they refuse changes. Nothing is lost. Move it back, or restart"
        + " the store there: 'toyctl down --data "
        + to
        + " && toyctl up --data "
        + to
        + "'";
  }

  private static String lost(StoreConfig config, Path data, Collection<NodeObservation> nodes) {
    boolean oneHost = nodes.stream().map(node -> node.node().host()).distinct().count() == 1;
    return "The running nodes may have the last copy of the store, so do not stop them yet. If you"
        + " have moved their files, move them back. "
        + (nodes.stream().allMatch(NodeObservation::running)
            ? ""
            : "If a stopped replica has its files, start it. ")
        + (oneHost
            ? "Otherwise save the store now, and restore it: '"
                + new Rescues(config, data).saveAndReplace()
                + "'"
            : "Otherwise save the store now with 'toyctl backup create'. Then stop all hosts, and"
                + " restore that backup on each");
  }
}
