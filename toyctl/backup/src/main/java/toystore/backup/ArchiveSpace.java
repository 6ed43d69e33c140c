package toystore.backup;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import toystore.internal.message.NodeDetails.Storage;
import toystore.runtime.cluster.ProbeResult;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Checks that the order replicas have enough disk space for archiving. Their H2 files grow while
 * they drop orders, and a replica halts if its disk is full.
 */
final class ArchiveSpace {
  private static final long MIB = 1 << 20;

  /**
   * The free space that archiving needs, as a multiple of the size of the H2 file. The file can
   * grow by this much, because H2 frees obsolete chunks only after a delay.
   */
  private static final int GROWTH = 2;

  /**
   * Two replicas on one host are assumed to share a disk if the free space that they report differs
   * by at most this many bytes.
   */
  private static final long SAME_DISK_BYTES = 256 * MIB;

  private ArchiveSpace() {}

  /**
   * Throws a {@link ToyctlException} if an order replica has too little free disk space. Replicas
   * that did not answer the probe are not checked.
   */
  static void require(Map<Node, ProbeResult> replicas) {
    Map<Node, Storage> reported = new LinkedHashMap<>();
    replicas.forEach((node, probe) -> {
      Storage storage =
          probe instanceof ProbeResult.Answered answer ? answer.status().details().storage() : null;
      if (storage != null) {
        reported.put(node, storage);
      }
    });
    reported.forEach((node, own) -> {
      List<Map.Entry<Node, Storage>> sharing =
          reported.entrySet().stream()
              .filter(other -> other.getKey().host().equals(node.host()))
              .filter(other ->
                  Math.abs(other.getValue().freeBytes() - own.freeBytes()) <= SAME_DISK_BYTES)
              .toList();
      long needed = GROWTH * sharing.stream().mapToLong(r -> r.getValue().fileBytes()).sum();
      if (needed > own.freeBytes()) {
        throw new ToyctlException(
            ExitCode.FAILED,
            "too little disk space",
            "archiving needs %d MiB on the disk of %s at %s, but %d MiB are free; no order was dropped"
                .formatted(
                    Math.ceilDiv(needed, MIB),
                    String.join(", ", sharing.stream().map(r -> r.getKey().name()).toList()),
                    node.host(),
                    own.freeBytes() / MIB),
            "toyctl status -o wide");
      }
    });
  }
}
