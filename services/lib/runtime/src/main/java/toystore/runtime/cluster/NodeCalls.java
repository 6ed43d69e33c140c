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
 * The calls that every node answers, those that every member of a group answers, and those of front
 * ends. {@code OrderCalls} and {@code CatalogCalls} have the calls of one group.
 */
public final class NodeCalls {
  /** Names either the node to add or the node to remove. */
  public record MemberChange(@Nullable String add, @Nullable String remove) {}

  /**
   * Asks a member to leave leadership to the others.
   *
   * @param declines for how many seconds, up to an hour. With 0, it accepts leadership at once
   * @param leader if it is not null, the member goes on declining as long as this one leads
   */
  public record Decline(@IfAbsent(-1) long declines, @Nullable String leader) {}

  /** Where a check of rows continues, as the last {@link ChecksumProgress} has said. */
  public record CheckFrom(@Nullable String table, long block) {}

  /**
   * Asks a front end to rehearse.
   *
   * @param seconds 0 ends a rehearsal, and null asks for the longest one
   */
  public record Rehearse(@Nullable Long seconds) {}

  public static final Call<Nothing, NodeStatus> STATUS =
      Call.get(ApiPaths.STATUS, json(NodeStatus.class));

  /** The status with all fields. */
  public static final Call<Nothing, NodeStatus> FULL_STATUS =
      STATUS.at(ApiPaths.STATUS + "?view=full");

  /** An old node does not know the parameter, and answers with its status instead. */
  public static final Call<Nothing, Encoded<ReleaseCheck.Told>> RELEASE =
      Call.get(ApiPaths.STATUS + "?release=true", encodedJson());

  public static final Call<Nothing, NodeSettings> SETTINGS =
      Call.get("/settings", json(NodeSettings.class), OBSERVE_PORT);

  /** An order replica tells what its host knows about backups. */
  public static final Call<Nothing, BackupState> BACKUPS =
      Call.get("/backups", json(BackupState.class), OBSERVE_PORT);

  public static final Call<Nothing, MemberGroup> GROUP =
      Call.get("/group", json(MemberGroup.class));

  /** A member tells the highest feature level that it knows. */
  public static final Call<Nothing, Integer> KNOWN_LEVEL =
      Call.get("/knows-checkouts", json(Integer.class)).onlyFor(ORDER);

  /** A member tells the added and removed nodes that it knows. */
  public static final Call<Nothing, NodeChanges> NODE_CHANGES =
      Call.get("/nodes", json(NodeChanges::parse));

  /** A member answers when these changes are durable on its host, with all that it knows. */
  public static final Call<NodeChanges, NodeChanges> LEARN_NODE_CHANGES =
      Call.post("/nodes", json(NodeChanges::parse), json(NodeChanges::parse));

  public static final Call<Nothing, GroupMembers> MEMBERS =
      Call.get("/members", json(GroupMembers.class));

  /**
   * The leader adds or removes one member, and answers when the change is committed. Any other
   * member refuses with status 409. The settings must name a new member already.
   */
  public static final Call<MemberChange, GroupMembers> CHANGE_MEMBERS =
      Call.post("/members", MemberChange.class, json(GroupMembers.class));

  /** The answer is an empty list. */
  public static final Call<Decline, String[]> DECLINE_LEADERSHIP =
      Call.post("/leadership", Decline.class, json(String[].class));

  /** A member checks some rows against their checksums. Nodes of release 2.0.0 lack this call. */
  public static final Call<CheckFrom, ChecksumProgress> CHECK_ROWS =
      Call.get("/checksums", CheckFrom.class, json(ChecksumProgress.class));

  /** A front end removes products from its cache. */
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

  /** The URL of the listener at which a node answers a call. */
  public static String url(StoreConfig config, Topology.Node node, Call<?, ?> call) {
    return call.has(OBSERVE_PORT) ? config.observeUrl(node) : config.url(node);
  }
}
