package toystore.runtime.cluster;

import static toystore.db.log.tls.PeerRole.CATALOG;
import static toystore.db.log.tls.PeerRole.FRONTEND;
import static toystore.db.log.tls.PeerRole.ORDER;
import static toystore.internal.call.Call.Option.OBSERVE_PORT;
import static toystore.internal.call.Encoding.encodedJson;
import static toystore.internal.call.Encoding.json;

import org.jspecify.annotations.Nullable;
import toystore.internal.call.Call;
import toystore.internal.call.Call.Nothing;
import toystore.internal.call.Encoded;
import toystore.internal.call.IfAbsent;
import toystore.internal.http.ApiPaths;
import toystore.internal.message.CacheLeaseMessages;
import toystore.internal.message.ChecksumProgress;
import toystore.internal.message.GroupMembers;
import toystore.internal.message.NodeStatus;
import toystore.internal.message.RehearsalCheck;
import toystore.internal.message.RehearsalCue;
import toystore.internal.message.RehearsalState;
import toystore.runtime.notes.BackupState;
import toystore.settings.NodeChanges;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;

/**
 * Declares the calls that are not specific to orders or to the catalog. A call is a request that a
 * node answers for another node or for toyctl. Some of these calls are served by every node, some
 * by every replica, and some only by front ends. {@code OrderCalls} and {@code CatalogCalls}
 * declare the calls that are specific to one group.
 */
public final class NodeCalls {
  /**
   * A request to add or remove a member. Exactly one of the two fields holds the name of a node.
   */
  public record MemberChange(@Nullable String add, @Nullable String remove) {}

  /**
   * Asks the receiving member to decline leadership for a while, so that another member leads.
   *
   * @param declines for how many seconds the receiver declines leadership, up to an hour. The value
   *     0 makes the receiver accept leadership again at once
   * @param leader the member that should lead instead, or null if any other member may lead. The
   *     receiver keeps declining beyond the given seconds for as long as this member remains the
   *     leader
   */
  public record Decline(@IfAbsent(-1) long declines, @Nullable String leader) {}

  /**
   * The position at which a replica continues to verify its rows against their checksums: a table,
   * and a block of rows in that table. The caller copies both values from the replica's previous
   * answer, a {@link ChecksumProgress}.
   */
  public record CheckFrom(@Nullable String table, long block) {}

  /**
   * Asks a front end to start or end a rehearsal. A rehearsal warms up the JVMs with simulated
   * purchases before a sale opens.
   *
   * @param seconds how long to rehearse. The value 0 ends a running rehearsal, and null selects the
   *     longest allowed duration
   */
  public record Rehearse(@Nullable Long seconds) {}

  public static final Call<Nothing, NodeStatus> STATUS =
      Call.get(ApiPaths.STATUS, json(NodeStatus.class));

  /** Returns the status of a node, including the fields that {@link #STATUS} omits. */
  public static final Call<Nothing, NodeStatus> FULL_STATUS =
      STATUS.at(ApiPaths.STATUS + "?view=full");

  /**
   * Returns the release that a node runs. A node of an old release ignores the query parameter and
   * returns its ordinary status instead. So the answer is left as raw JSON, and the caller checks
   * which of the two forms it has.
   */
  public static final Call<Nothing, Encoded<ReleaseCheck.Told>> RELEASE =
      Call.get(ApiPaths.STATUS + "?release=true", encodedJson());

  public static final Call<Nothing, NodeSettings> SETTINGS =
      Call.get("/settings", json(NodeSettings.class), OBSERVE_PORT);

  /** Returns the backup state that is recorded on the host of an order replica. */
  public static final Call<Nothing, BackupState> BACKUPS =
      Call.get("/backups", json(BackupState.class), OBSERVE_PORT);

  public static final Call<Nothing, MemberGroup> GROUP =
      Call.get("/group", json(MemberGroup.class));

  /**
   * Returns the highest feature level that a replica supports. A feature level is a version of the
   * rules by which replicas apply the Raft log.
   */
  public static final Call<Nothing, Integer> KNOWN_LEVEL =
      Call.get("/knows-checkouts", json(Integer.class)).onlyFor(ORDER);

  /** Returns a replica's record of the nodes that were added to or removed from the store. */
  public static final Call<Nothing, NodeChanges> NODE_CHANGES =
      Call.get("/nodes", json(NodeChanges::parse));

  /**
   * Sends a list of added and removed nodes to a replica. The replica stores the changes durably on
   * its host, and then returns all changes that it has recorded.
   */
  public static final Call<NodeChanges, NodeChanges> LEARN_NODE_CHANGES =
      Call.post("/nodes", json(NodeChanges::parse), json(NodeChanges::parse));

  public static final Call<Nothing, GroupMembers> MEMBERS =
      Call.get("/members", json(GroupMembers.class));

  /**
   * Asks the leader to add or remove one member. The leader answers when the change is committed.
   * Any other member refuses with status 409. A node can only be added if the settings already list
   * it.
   */
  public static final Call<MemberChange, GroupMembers> CHANGE_MEMBERS =
      Call.post("/members", MemberChange.class, json(GroupMembers.class));

  /** Makes a member decline leadership, or accept it again. The answer is always an empty list. */
  public static final Call<Decline, String[]> DECLINE_LEADERSHIP =
      Call.post("/leadership", Decline.class, json(String[].class));

  /**
   * Asks a replica to verify the next rows of its database against their checksums. Nodes of
   * release 2.0.0 do not support this call.
   */
  public static final Call<CheckFrom, ChecksumProgress> CHECK_ROWS =
      Call.get("/checksums", CheckFrom.class, json(ChecksumProgress.class));

  /** Tells a front end to remove products from its cache. */
  public static final Call<CacheLeaseMessages.Invalidation, CacheLeaseMessages.InvalidationAck>
      INVALIDATE =
          Call.message(
              "/invalidation",
              CacheLeaseMessages.Invalidation.class,
              CacheLeaseMessages.InvalidationAck.class,
              CATALOG);

  public static final Call<Nothing, RehearsalState> REHEARSAL =
      Call.get("/rehearsal", json(RehearsalState.class), OBSERVE_PORT);

  public static final Call<Rehearse, RehearsalState> REHEARSE =
      Call.post("/rehearsal", Rehearse.class, json(RehearsalState.class), OBSERVE_PORT);

  public static final Call<RehearsalCue, RehearsalCue> CUE_REHEARSAL =
      Call.message("/rehearsals", RehearsalCue.class, RehearsalCue.class, FRONTEND);

  public static final Call<RehearsalCheck, RehearsalCheck.Answer> CHECK_REHEARSAL =
      Call.message(
          "/rehearsal-checks", RehearsalCheck.class, RehearsalCheck.Answer.class, FRONTEND);

  private NodeCalls() {}

  /**
   * Returns the base URL at which the node serves the call. This is the node's main port, or its
   * observe port (the port for health checks and metrics).
   */
  public static String url(StoreConfig config, Topology.Node node, Call<?, ?> call) {
    return call.has(OBSERVE_PORT) ? config.observeUrl(node) : config.url(node);
  }
}
