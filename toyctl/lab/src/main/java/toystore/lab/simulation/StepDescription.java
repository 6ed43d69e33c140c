package toystore.lab.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import toystore.db.raft.core.AppendEntries;
import toystore.db.raft.core.AppendEntriesResponse;
import toystore.db.raft.core.Raft;
import toystore.db.raft.core.RequestVote;
import toystore.db.raft.core.RequestVoteResponse;
import toystore.lab.simulation.RecordedWorld.MemberState;
import toystore.lab.simulation.SimulatedMessage.CommitIndexRequest;
import toystore.lab.simulation.SimulatedMessage.EntriesRequest;
import toystore.lab.simulation.SimulatedMessage.EntriesResponse;
import toystore.lab.simulation.SimulatedMessage.MembersRequest;
import toystore.lab.simulation.SimulatedMessage.MembersResponse;
import toystore.lab.simulation.SimulatedMessage.StateNotice;
import toystore.lab.simulation.SimulatedMessage.VoteRequest;
import toystore.lab.simulation.SimulatedMessage.VoteResponse;

/**
 * Describes one action of a simulation in an English sentence. The sentence first says what the
 * member did, and then how the member's state has changed.
 */
final class StepDescription {
  private static final String LEADER = WorldRecorder.role(Raft.Role.LEADER);
  private static final String CANDIDATE = WorldRecorder.role(Raft.Role.CANDIDATE);

  private final Map<String, MemberState> before;
  private final Map<String, MemberState> after;
  private final List<SimulatedNetwork.Message> sent;

  /** Whether the action is the arrival of an AppendEntries request. */
  private final boolean appends;

  private final boolean crashed;
  private final String sentence;

  /**
   * Describes an action.
   *
   * @param before the states of all members before the action
   * @param sent the messages that members sent during the action
   * @param cutOff the members on one side of the network partition; empty if there is no partition
   */
  StepDescription(
      SimulatedAction action,
      Map<String, MemberState> before,
      Map<String, MemberState> after,
      List<SimulatedNetwork.Message> sent,
      List<String> cutOff) {
    this.before = before;
    this.after = after;
    this.sent = sent;
    this.appends =
        action instanceof SimulatedAction.Delivery(SimulatedNetwork.Message message, var _)
            && message.content() instanceof EntriesRequest;
    this.crashed = isCrash(action);
    this.sentence =
        switch (action) {
          case SimulatedAction.ByMember(SimulatedAction.Kind kind, SimulatedMember actor) ->
              withEffects(actor.name(), describe(kind, actor.name()));
          case SimulatedAction.Delivery(SimulatedNetwork.Message message, boolean dropped) ->
              dropped
                  ? message.to().name()
                      + " has crashed since it sent a request, so it ignores the response of "
                      + message.from().name()
                      + "."
                  : withEffects(message.to().name(), receive(message));
          case SimulatedAction.FetchState(SimulatedMember actor, SimulatedMember source) ->
              actor.name()
                  + " replaces its state with the state of "
                  + source.name()
                  + ", which contains all entries up to "
                  + state(after, actor.name()).appliedIndex()
                  + ".";
          case SimulatedAction.Loss(SimulatedNetwork.Message message) ->
              "The network loses a message from "
                  + message.from().name()
                  + " to "
                  + message.to().name()
                  + ": "
                  + describe(message.content())
                  + ".";
          case SimulatedAction.ChangePartition _ ->
              cutOff.isEmpty()
                  ? "The network connects all members again."
                  : "The network no longer connects "
                      + join(cutOff)
                      + " with "
                      + join(
                          after.keySet().stream().filter(name -> !cutOff.contains(name)).toList())
                      + ".";
          case SimulatedAction.EndFaults _ ->
              "The faults end: from now on, the network connects all members, and no member"
                  + " crashes.";
        };
  }

  String sentence() {
    return sentence;
  }

  static boolean isCrash(SimulatedAction action) {
    return action instanceof SimulatedAction.ByMember(SimulatedAction.Kind kind, var _)
        && kind == SimulatedAction.Kind.CRASH;
  }

  private static MemberState state(Map<String, MemberState> states, String name) {
    return Objects.requireNonNull(states.get(name), name);
  }

  private static String join(List<String> parts) {
    int last = parts.size() - 1;
    return last < 1
        ? String.join("", parts)
        : String.join(", ", parts.subList(0, last))
            + (last > 1 ? ", and " : " and ")
            + parts.get(last);
  }

  private static String entries(long first, long last) {
    return first == last
        ? "entry " + first
        : "entries " + first + (last == first + 1 ? " and " : " to ") + last;
  }

  // Messages

  /**
   * Returns a noun phrase for a message, such as "vote request for term 3". The phrase includes the
   * message's Raft term where that is relevant.
   */
  static String describe(SimulatedMessage content) {
    return switch (content) {
      case VoteRequest(RequestVote request) -> name(request) + " for term " + request.term();
      case VoteResponse(RequestVote request, RequestVoteResponse response) ->
          (response.voteGranted() ? "yes to the " : "no to the ")
              + name(request)
              + " for term "
              + request.term();
      case EntriesRequest(AppendEntries request) ->
          contents(request) + " of term " + request.term();
      case EntriesResponse(AppendEntries request, AppendEntriesResponse response) ->
          response.success()
              ? response.matchIndex() < 0
                  ? "answer to a heartbeat"
                  : "confirmation up to entry " + response.matchIndex()
              : request == null ? "answer to a notice" : "rejection in term " + response.term();
      case StateNotice(long firstIndex) -> "notice that the log begins at entry " + firstIndex;
      case CommitIndexRequest _ -> "question for the commit index";
      case MembersRequest _ -> "question for the members of the group";
      case MembersResponse _ -> "list of the members of the group";
    };
  }

  private static String name(RequestVote request) {
    return request.preVote() ? "pre-vote request" : "vote request";
  }

  private static String contents(AppendEntries request) {
    return request.entries().isEmpty()
        ? "heartbeat"
        : entries(request.entries().getFirst().index(), request.entries().getLast().index());
  }

  private static String withArticle(AppendEntries request) {
    return (request.entries().isEmpty() ? "a " : "") + contents(request);
  }

  /**
   * Returns a verb phrase that says what the receiver does with a message, such as "votes for
   * member-1 in term 3".
   */
  private String receive(SimulatedNetwork.Message message) {
    String from = message.from().name();
    return switch (message.content()) {
      case VoteRequest(RequestVote request) -> vote(message.to().name(), request);
      case VoteResponse(RequestVote request, RequestVoteResponse response) ->
          "learns that "
              + from
              + (request.preVote()
                  ? response.voteGranted() ? " would vote" : " would not vote"
                  : response.voteGranted() ? " votes" : " does not vote")
              + " for it in term "
              + request.term();
      case EntriesRequest(AppendEntries request) ->
          (state(before, message.to().name()).confirming()
                  ? "is still busy with an earlier request, and ignores "
                  : "receives ")
              + withArticle(request)
              + " from "
              + from;
      case EntriesResponse(AppendEntries request, AppendEntriesResponse response) ->
          "learns that "
              + from
              + (response.success()
                  ? response.matchIndex() < 0
                      ? " has received a heartbeat"
                      : " has the entries up to " + response.matchIndex() + " on its disk"
                  : request == null
                      ? " has the committed entries up to " + response.matchIndex()
                      : " " + rejection(request, response));
      case StateNotice(long firstIndex) ->
          "learns that the log of " + from + " begins at entry " + firstIndex;
      case CommitIndexRequest _ -> "receives the question of " + from + " for the commit index";
      case MembersRequest _ -> "is asked by " + from + " for the members of the group";
      case MembersResponse _ -> "learns the members of the group from " + from;
    };
  }

  private static String rejection(AppendEntries request, AppendEntriesResponse response) {
    return response.term() > request.term()
        ? "has moved to term " + response.term()
        : "lacks entry " + request.prevLog().index() + " of term " + request.prevLog().term();
  }

  private String vote(String voter, RequestVote request) {
    boolean granted =
        sent.stream()
            .anyMatch(message ->
                message.content() instanceof VoteResponse(var _, RequestVoteResponse response)
                    && response.voteGranted());
    String candidate = request.candidate();
    if (request.preVote()) {
      return "tells %s that it would %s its vote in term %d"
          .formatted(candidate, granted ? "get" : "not get", request.term());
    }
    return granted
        ? "votes for " + candidate + " in term " + request.term()
        : "does not vote for %s in term %d, because %s"
            .formatted(candidate, request.term(), refusal(state(before, voter), request));
  }

  private static String refusal(MemberState voter, RequestVote request) {
    if (request.term() < voter.term()) {
      return "it is already in term " + voter.term();
    }
    String votedFor = voter.votedFor();
    if (votedFor != null
        && request.term() == voter.term()
        && !votedFor.equals(request.candidate())) {
      return "it has already voted for " + (votedFor.equals(voter.name()) ? "itself" : votedFor);
    }
    return "the log of " + request.candidate() + " is behind its own log";
  }

  // Actions without a message

  private String describe(SimulatedAction.Kind kind, String actor) {
    MemberState was = state(before, actor);
    MemberState is = state(after, actor);
    return switch (kind) {
      case CRASH ->
          is.lastIndex() < was.lastIndex()
              ? "crashes, loses "
                  + entries(is.lastIndex() + 1, was.lastIndex())
                  + ", which it had not synced, and restarts with the data on its disk"
              : "crashes and restarts with the data on its disk";
      case CONFIRM -> confirmation();
      case REPLICATE -> replication();
      case PROPOSE -> "gets a command from a client, and appends it as entry " + is.lastIndex();
      case READ -> "asks the leader for the commit index, because a client wants to read";
      case SYNC_LOG -> "syncs its log to its disk, up to entry " + is.syncedIndex();
      case APPLY ->
          "applies " + entries(was.appliedIndex() + 1, is.appliedIndex()) + " to its state";
      case PERSIST ->
          "saves its state, which contains all entries up to " + is.savedIndex() + ", to its disk";
      case PURGE_LOG ->
          "deletes the log entries before entry "
              + is.firstIndex()
              + ", because its saved state contains them";
      case CHECK_TIMEOUTS ->
          was.role().equals(LEADER)
              ? "has not heard from a majority for too long"
              : "has not heard from a leader for too long"
                  + (sent.isEmpty()
                      ? ""
                      : ", so it asks who would vote for it in term " + (was.term() + 1));
    };
  }

  private String replication() {
    SimulatedNetwork.Message message = sent.getFirst();
    String to = message.to().name();
    return message.content() instanceof EntriesRequest(AppendEntries request)
        ? "sends " + withArticle(request) + " to " + to
        : "tells " + to + " that its log no longer contains the entries that " + to + " needs";
  }

  private String confirmation() {
    for (SimulatedNetwork.Message message : sent) {
      if (message.content()
          instanceof EntriesResponse(AppendEntries request, AppendEntriesResponse response)) {
        String to = message.to().name();
        return !response.success() && request != null
            ? "rejects the request of " + to + ", because it " + rejection(request, response)
            : response.matchIndex() < 0
                ? "answers the heartbeat of " + to
                : "tells "
                    + to
                    + " that it has the entries up to "
                    + response.matchIndex()
                    + " on its disk";
      }
    }
    return "syncs its log to its disk";
  }

  // Effects

  private String withEffects(String actor, String action) {
    List<String> parts = new ArrayList<>(List.of(action));
    if (!crashed) {
      parts.addAll(effects(state(before, actor), state(after, actor), action));
    }
    int last = parts.size() - 1;
    return actor
        + " "
        + (last == 0
            ? action
            : String.join(", ", parts.subList(0, last)) + ", and " + parts.get(last))
        + ".";
  }

  private List<String> effects(MemberState was, MemberState is, String action) {
    List<String> effects = new ArrayList<>();
    if (was.role().equals(LEADER) && !is.role().equals(LEADER)) {
      effects.add("stops leading");
    }
    if (is.role().equals(CANDIDATE) && is.term() > was.term()) {
      effects.add("starts an election in term " + is.term());
    } else if (is.role().equals(LEADER) && !was.role().equals(LEADER)) {
      effects.add("becomes the leader of term " + is.term());
    } else if (is.term() > was.term() && !mentionsTerm(action, is.term())) {
      effects.add("moves to term " + is.term());
    }
    if (appends) {
      changedEntries(was, is, effects);
    }
    if (is.commitIndex() > was.commitIndex()) {
      effects.add(
          is.role().equals(LEADER)
              ? "commits " + entries(was.commitIndex() + 1, is.commitIndex())
              : "learns that the entries up to " + is.commitIndex() + " are committed");
    }
    return effects;
  }

  /** Returns whether the text already mentions the Raft term with this number. */
  private static boolean mentionsTerm(String text, long term) {
    return text.matches(".*\\bterm " + term + "\\b.*");
  }

  private static void changedEntries(MemberState was, MemberState is, List<String> effects) {
    long same = Math.max(was.firstIndex(), is.firstIndex()) - 1;
    while (same < Math.min(was.lastIndex(), is.lastIndex())
        && was.entry(same + 1).equals(is.entry(same + 1))) {
      same++;
    }
    if (same < was.lastIndex()) {
      effects.add(
          "removes " + entries(same + 1, was.lastIndex()) + ", which are not in the leader's log");
    }
    if (same < is.lastIndex()) {
      effects.add("appends " + entries(same + 1, is.lastIndex()));
    }
  }
}
