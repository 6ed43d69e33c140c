package toystore.lab.missing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import toystore.lab.missing.ChangedFile.Method;
import toystore.lab.missing.ChangedFile.Result;
import toystore.settings.Role;

/**
 * A safety mechanism, or "part", of the store that a demo can disable. The demo then shows which of
 * the store's guarantees, called promises, breaks without this part.
 */
public enum MissingPart {
  /** Nothing is disabled. The store is expected to keep all its promises. */
  NOTHING(Role.ORDER, "no part is missing", "none", ""),

  /**
   * Disables the fsync of the Raft log and of the H2 file. The fsync that H2 performs when it opens
   * its file stays enabled.
   */
  FSYNC(
      Role.ORDER,
      "replicas write orders to their disks, but do not sync them",
      "P1 durable: no acknowledged order is lost",
      "order \\d+ is lost",
      new Method("toystore.db.raft.log.Segment", "sync", Result.NOTHING),
      new Method("toystore.db.storage.WriterConnection", "syncIfDue", Result.NOTHING)),

  QUORUM(
      Role.ORDER,
      "the leader acknowledges an order as soon as its own disk contains the order",
      "P1 durable: no acknowledged order is lost",
      "order \\d+ is lost",
      new Method(
          "toystore.db.raft.core.FollowerProgress", "majorityIndex", Result.FIRST_PARAMETER)),

  DUPLICATE_CHECK(
      Role.ORDER,
      "the order replicas do not notice that a client repeats a purchase",
      "P2 once: a purchase happens at most once",
      "the same key was answered with order \\d+ and with order \\d+",
      new Method("toystore.order.log.table.UnwrittenOrders", "byOrderId", Result.NULL),
      new Method("toystore.db.storage.IdIndex", "mayContain", Result.FALSE),
      // A node checks in the background that a lookup of each order's id returns that same order.
      // Disable this check too. A duplicate order has the id of an earlier order, so the check
      // would fail and halt the node.
      new Method("toystore.db.storage.IdIndex", "isFirstMatch", Result.TRUE)),

  LEASE(
      Role.FRONTEND,
      "front ends answer from their caches even after their leases have ended",
      "P5 fresh reads: no reader sees an older state than anyone has seen before",
      "stale read of .*",
      new Method("toystore.node.cache.ProductCache", "isLeaseValid", Result.TRUE));

  private final Role role;
  private final String effect;
  private final String promise;
  private final String evidence;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<ChangedFile> changes;

  /**
   * Describes a part and the patches that disable it.
   *
   * @param role the role of the nodes in which this part is disabled
   * @param evidence a regular expression that matches the messages with which the demo's
   *     consistency check reports that {@code promise} is broken
   */
  MissingPart(Role role, String effect, String promise, String evidence, ChangedFile... changes) {
    this.role = role;
    this.effect = effect;
    this.promise = promise;
    this.evidence = evidence;
    this.changes = List.of(changes);
  }

  /** Returns the name of this part in words, for example "duplicate check". */
  public String inWords() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /** Returns the role of the nodes in which this part is disabled. */
  Role role() {
    return role;
  }

  /** Returns a description of how the store behaves without this part. */
  public String effect() {
    return effect;
  }

  /** Returns the promise that the store breaks without this part. */
  public String promise() {
    return promise;
  }

  /**
   * Filters the findings of the demo's consistency check, and returns those that show that this
   * part's promise is broken.
   */
  List<String> evidence(List<String> findings) {
    return findings.stream().filter(finding -> finding.matches(evidence)).toList();
  }

  /** Writes the patched class files that disable this part below the given directory. */
  void writeChangesTo(Path directory) throws IOException {
    for (ChangedFile change : changes) {
      change.writeTo(directory);
    }
  }
}
