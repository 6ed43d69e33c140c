package toystore.lab.simulation;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.db.log.Member;
import toystore.db.raft.core.AppendEntries;
import toystore.db.raft.core.AppendEntriesResponse;
import toystore.db.raft.core.LogEntry;
import toystore.db.raft.core.Raft;
import toystore.db.raft.core.RequestVote;
import toystore.db.raft.core.RequestVoteResponse;
import toystore.db.raft.log.InMemoryEntryLog;
import toystore.lab.simulation.SimulatedAction.Kind;

/**
 * Simulates a group of members that run {@link Raft}, including their messages, clocks, disks and
 * crashes. After each random step, the simulation checks the safety properties of Raft.
 *
 * <p>A message can arrive out of order, twice or never. A network partition can divide the group.
 * The clock can advance at any time. A member's process can crash at any step, and then restarts
 * with its durable data. Members delete old entries from their Raft logs. They also receive
 * messages that no correct member would send.
 */
final class RaftSimulation {
  private static final int RECOVERY_STEPS = 4_000;

  /**
   * A deliberate bug that all members of a simulation have. Tests use it to show that the
   * simulation detects the bug.
   */
  enum Mistake {
    NONE,
    FORGETS_VOTES,
    ACKNOWLEDGES_BEFORE_SYNC,
    COUNTS_OWN_LOG_BEFORE_SYNC,

    /**
     * To confirm its leadership for a read, a leader also accepts responses to requests that it
     * sent before the read began.
     */
    COUNTS_EARLIER_REQUESTS,

    /** A leader allows reads before it has committed an entry of its own term. */
    READS_BEFORE_OWN_COMMIT,

    /**
     * In a group of five, the leader allows a follower's read as soon as that follower asks for the
     * commit index. The leader thus treats two members as a majority that confirms its leadership,
     * although three are needed.
     */
    TRUSTS_ONE_FOLLOWER
  }

  /** Sends a follower's response to its leader. */
  @FunctionalInterface
  interface ResponseSender {
    /**
     * Sends a response.
     *
     * @param request the AppendEntries request that is answered. It is null if the response answers
     *     a {@link SimulatedMessage.StateNotice}, with which the leader announces that it has
     *     deleted the beginning of its Raft log
     */
    void send(@Nullable AppendEntries request, AppendEntriesResponse response);
  }

  /**
   * How often faults happen: the average numbers of clock advances, crashes and lost messages per
   * hundred other steps.
   */
  private record FaultRates(int clockSteps, int crashes, int losses) {}

  private final Random random;
  private final FaultRates faults;
  private final List<SimulatedMember> members;
  private final SimulatedNetwork network;
  private final SimulationObserver observer;
  private final SafetyChecker safety;
  private final SimulatedReads reads;
  private final ImpossibleMessages impossible;

  /** Adds and removes members at random. Null if the membership of the group is fixed. */
  private final @Nullable SimulatedChanges changes;

  /** The members on one side of the network partition; empty if there is no partition. */
  private List<SimulatedMember> cutOff = List.of();

  private long now;
  private long proposals;

  /** Creates a group with a fixed membership. */
  RaftSimulation(long seed, int size, Mistake mistake) {
    this(seed, size, 0, mistake, SimulatedChanges.Mistake.NONE, action -> {});
  }

  /** Creates a group with a fixed membership, and reports each action to the observer. */
  RaftSimulation(long seed, int size, SimulationObserver observer) {
    this(seed, size, 0, Mistake.NONE, SimulatedChanges.Mistake.NONE, observer);
  }

  /**
   * Creates a group whose membership changes. The group starts with {@code size} members, and
   * {@code spare} further members may be added. Any member may be removed.
   */
  RaftSimulation(long seed, int size, int spare, SimulatedChanges.Mistake mistake) {
    this(seed, size, spare, Mistake.NONE, mistake, action -> {});
  }

  private RaftSimulation(
      long seed,
      int size,
      int spare,
      Mistake mistake,
      SimulatedChanges.Mistake changeMistake,
      SimulationObserver observer) {
    this.observer = observer;
    // Scrambles the seed. With consecutive seeds, the first numbers of a Random hardly differ, so
    // all simulations would get the same fault rates.
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.faults =
        new FaultRates(
            1 + random.nextInt(8), random.nextInt(4), random.nextInt(3) * random.nextInt(6));
    this.network = new SimulatedNetwork(random, observer);
    this.safety = new SafetyChecker(() -> now);
    List<Member> group =
        IntStream.rangeClosed(1, size)
            .mapToObj(id -> new Member("member-" + id, id, "nowhere", id))
            .toList();
    List<Member> all =
        Stream.concat(
                group.stream(),
                IntStream.rangeClosed(size + 1, size + spare)
                    .mapToObj(id -> new Member("member-" + id, id, "nowhere", id)))
            .toList();
    this.members =
        all.stream()
            .map(member -> new SimulatedMember(member, group, random, () -> now, mistake))
            .toList();
    this.reads = new SimulatedReads(members, network, safety, mistake);
    this.impossible = new ImpossibleMessages(random, safety);
    this.changes =
        spare == 0
            ? null
            : new SimulatedChanges(members, group, random, network, reads, changeMistake);
  }

  /** Returns the number of entries that were committed. */
  int committedCount() {
    return safety.committedCount();
  }

  /** Returns the number of membership changes that leaders have proposed. */
  int changeCount() {
    return changes == null ? 0 : changes.proposedCount();
  }

  List<SimulatedMember> members() {
    return members;
  }

  /**
   * Returns the members on one side of the network partition, or an empty list if there is no
   * partition.
   */
  List<SimulatedMember> cutOff() {
    return cutOff;
  }

  SimulatedNetwork network() {
    return network;
  }

  /** Returns the simulated time. */
  long now() {
    return now;
  }

  private void act(Kind kind, SimulatedMember member, Consumer<SimulatedMember> action) {
    action.accept(member);
    observer.observe(new SimulatedAction.ByMember(kind, member));
  }

  private SimulatedMember anyMember() {
    return members.get(random.nextInt(members.size()));
  }

  /**
   * Returns a random member that considers itself the leader. If there is no such member, returns
   * any member.
   */
  private SimulatedMember anyLeader() {
    List<SimulatedMember> leaders = members.stream().filter(SimulatedMember::isLeader).toList();
    return leaders.isEmpty() ? anyMember() : leaders.get(random.nextInt(leaders.size()));
  }

  /** Runs {@code steps} random steps, and checks the safety properties after each step. */
  void run(int steps) {
    for (int i = 0; i < steps; i++) {
      step();
      if (changes != null) {
        if (changes.step(anyLeader(), anyMember(), now) && random.nextBoolean()) {
          startElection(anyMember());
        }
        replicateOften();
      }
      safety.checkAll(members);
    }
  }

  private void step() {
    int choice = random.nextInt(100 + faults.clockSteps() + faults.crashes() + faults.losses());
    if (choice < 55) {
      if (!network.isEmpty()) {
        network.deliverAny();
      }
    } else if (choice < 70) {
      act(Kind.CONFIRM, anyMember(), SimulatedMember::confirm);
    } else if (choice < 80) {
      replicate(anyLeader(), anyMember());
    } else if (choice < 84) {
      act(Kind.PROPOSE, anyLeader(), this::propose);
    } else if (choice < 86) {
      act(Kind.READ, random.nextBoolean() ? anyLeader() : anyMember(), reads::start);
    } else if (choice < 90) {
      act(Kind.SYNC_LOG, anyMember(), SimulatedMember::syncLog);
    } else if (choice < 95) {
      act(Kind.APPLY, anyMember(), member -> member.apply(safety));
    } else if (choice < 97) {
      act(Kind.PERSIST, anyMember(), SimulatedMember::persist);
    } else if (choice < 100) {
      act(Kind.PURGE_LOG, anyMember(), SimulatedMember::purgeLog);
    } else if (choice < 100 + faults.clockSteps()) {
      now += random.nextInt(5);
      act(Kind.CHECK_TIMEOUTS, anyMember(), this::checkTimeouts);
      if (random.nextInt(10) == 0) {
        cutOff = members.stream().filter(member -> random.nextInt(3) == 0).toList();
        observer.observe(new SimulatedAction.ChangePartition());
      }
    } else if (choice < 100 + faults.clockSteps() + faults.crashes()) {
      act(Kind.CRASH, anyMember(), SimulatedMember::crash);
    } else if (!network.isEmpty()) {
      network.loseAny();
    }
    network.loseOneIfFull();
    if (random.nextInt(20) == 0) {
      sendImpossibleMessage(anyMember(), anyMember());
    }
    if (random.nextInt(50) == 0) {
      installState(anyMember(), anyMember());
    }
  }

  /**
   * Makes a member start an election at once, without waiting for its timeout. This is called after
   * a membership change, to provoke the most difficult case: two leaders that change the membership
   * at the same time.
   */
  private void startElection(SimulatedMember candidate) {
    if (!candidate.isLeader() && candidate.raft().mayLead()) {
      requestVotes(candidate, candidate.raft().startElection(now));
    }
  }

  /**
   * Runs additional replication steps and delivers an additional message. Without these steps, most
   * simulations would end before leaders have committed several membership changes.
   */
  private void replicateOften() {
    SimulatedMember leader = anyLeader();
    if (leader.isLeader() && random.nextInt(3) == 0) {
      SimulatedMember follower = anyMember();
      replicate(leader, follower);
      follower.confirm();
      leader.syncLog();
    }
    if (!network.isEmpty()) {
      network.deliverAny();
    }
  }

  private void sendImpossibleMessage(SimulatedMember receiver, SimulatedMember other) {
    if (receiver != other) {
      impossible.send(receiver, other.name(), now);
    }
  }

  private boolean areConnected(SimulatedMember one, SimulatedMember other) {
    return cutOff.contains(one) == cutOff.contains(other);
  }

  private void checkTimeouts(SimulatedMember member) {
    Raft raft = member.raft();
    if (member.isLeader()) {
      // An isolated leader steps down at only one in 20 checks. This models a real leader whose
      // process is paused, and which therefore notices its isolation late.
      if (!raft.followerProgress().heardFromMajority(now, SimulatedMember.MAX_TIMEOUT)
          && random.nextInt(20) == 0) {
        raft.stepDown(now, now + SimulatedMember.MAX_TIMEOUT);
      }
    } else if (raft.electionDeadline() <= now) {
      if (raft.mayLead()) {
        requestVotes(member, raft.preVoteRequest());
      }
      member.raft().electionFailed(now);
    }
  }

  /**
   * Sends a request. When the request arrives, the simulation first registers the sender with the
   * receiver as a known member, because Raft refuses messages from unknown senders. In a real
   * group, the handshake that opens a connection registers the sender.
   */
  private void sendRequest(
      SimulatedMember from, SimulatedMember to, SimulatedMessage content, Runnable arrival) {
    network.sendRequest(
        from,
        to,
        content,
        () -> {
          to.raft().memberChanges().introduce(from.member());
          arrival.run();
        });
  }

  // Elections

  private void requestVotes(SimulatedMember candidate, RequestVote request) {
    candidate.startVote(request);
    countVotes(candidate, request);
    int incarnation = candidate.incarnation();
    for (SimulatedMember voter : members) {
      if (voter != candidate
          && areConnected(voter, candidate)
          && candidate.raft().members().contains(voter.name())) {
        sendRequest(
            candidate,
            voter,
            new SimulatedMessage.VoteRequest(request),
            () -> {
              RequestVoteResponse response = voter.raft().handleRequestVote(request, now);
              network.sendResponse(
                  voter,
                  candidate,
                  incarnation,
                  new SimulatedMessage.VoteResponse(request, response),
                  () -> handleVoteResponse(candidate, voter, request, response));
            });
      }
    }
    if (request.preVote() && random.nextInt(20) == 0) {
      // Sometimes starts the election without waiting for the pre-vote. A real member does this
      // when the leader sends it TimeoutNow, or when it notices that the leader's process has
      // ended.
      requestVotes(candidate, candidate.raft().startElection(now));
    }
  }

  private void handleVoteResponse(
      SimulatedMember candidate,
      SimulatedMember voter,
      RequestVote request,
      RequestVoteResponse response) {
    candidate.raft().observeTerm(response.term(), now);
    if (response.voteGranted() && candidate.isLatestRequest(request)) {
      candidate.addVote(voter.name());
      countVotes(candidate, request);
    }
  }

  private void countVotes(SimulatedMember candidate, RequestVote request) {
    boolean mistaken = changes != null && changes.countsEarlierMajority(candidate);
    Raft raft = candidate.raft();
    if (!raft.mayLead() || (!candidate.hasMajority() && !mistaken)) {
      return;
    }
    if (request.preVote()) {
      if (raft.term() == request.term() - 1 && !candidate.isLeader()) {
        requestVotes(candidate, raft.startElection(now));
      }
    } else {
      boolean wasLeader = candidate.isLeader();
      raft.becomeLeader(request.term(), now);
      if (candidate.isLeader() && !wasLeader) {
        candidate.startLeading();
        safety.checkNewLeader(candidate);
      }
    }
  }

  // Replication

  private void propose(SimulatedMember member) {
    if (member.isLeader()) {
      var _ = member.raft().propose(ByteBuffer.allocate(Long.BYTES).putLong(proposals++).array());
    }
  }

  /**
   * Makes a leader send AppendEntries to a follower. The entries usually begin at the follower's
   * next index, and sometimes at a random index. If the leader has already deleted these entries,
   * it calls {@link #sendInstallState} instead.
   */
  private void replicate(SimulatedMember leader, SimulatedMember follower) {
    if (!leader.isLeader()
        || !leader.raft().followers().contains(follower.member())
        || !areConnected(leader, follower)) {
      return;
    }
    InMemoryEntryLog log = leader.log();
    long base = log.base().index();
    long next = leader.nextIndex(follower);
    if (random.nextInt(10) == 0) {
      next = base + 1 + random.nextInt((int) (log.lastIndex() - base) + 1);
    }
    ResponseSender sender = responseSender(leader, follower);
    if (next <= base) {
      sendInstallState(leader, follower, base + 1, sender);
      observer.observe(new SimulatedAction.ByMember(Kind.REPLICATE, leader));
      return;
    }
    List<LogEntry> entries = new ArrayList<>();
    int maxEntries = random.nextInt(4);
    for (long i = next; i <= log.lastIndex() && entries.size() < maxEntries; i++) {
      entries.add(log.at(i));
    }
    AppendEntries request = leader.raft().appendEntriesFrom(next, entries);
    leader.setNextIndex(follower, next + entries.size());
    sendRequest(
        leader,
        follower,
        new SimulatedMessage.EntriesRequest(request),
        () -> follower.append(request, sender));
    observer.observe(new SimulatedAction.ByMember(Kind.REPLICATE, leader));
  }

  /**
   * Sends a follower the notice that the leader's Raft log begins at {@code firstIndex}, because
   * the leader has deleted all earlier entries. If the follower still needs a deleted entry, the
   * follower installs a copy of the leader's state machine.
   */
  private void sendInstallState(
      SimulatedMember leader, SimulatedMember follower, long firstIndex, ResponseSender sender) {
    long term = leader.raft().term();
    sendRequest(
        leader,
        follower,
        new SimulatedMessage.StateNotice(firstIndex),
        () -> {
          Raft raft = follower.raft();
          if (raft.handleInstallState(leader.name(), term, firstIndex, now)) {
            follower.installFrom(leader);
          }
          sender.send(null, new AppendEntriesResponse(raft.term(), false, raft.commitIndex()));
        });
  }

  /**
   * Makes {@code receiver} install a copy of the state machine of {@code source}, which may be any
   * member. Does nothing if the receiver is a leader.
   *
   * <p>A real member fetches such a copy only after a leader has told it to. But the transfer takes
   * time, so the copy may already contain entries of a later leader. The simulation covers this
   * case by installing copies at random times.
   */
  private void installState(SimulatedMember receiver, SimulatedMember source) {
    if (!receiver.isLeader()) {
      receiver.installFrom(source);
      observer.observe(new SimulatedAction.FetchState(receiver, source));
    }
  }

  private ResponseSender responseSender(SimulatedMember leader, SimulatedMember follower) {
    int incarnation = leader.incarnation();
    long leaderTerm = leader.leaderTerm();
    long readRound = leader.reads().latest();
    return (request, response) ->
        network.sendResponse(
            follower,
            leader,
            incarnation,
            new SimulatedMessage.EntriesResponse(request, response),
            () -> {
              if (leader.isLeader()
                  && leader.leaderTerm() == leaderTerm
                  && leader.raft().handleAppendEntriesResponse(follower.name(), response, now)) {
                reads.handleResponse(leader, follower, readRound);
              }
              leader.setNextIndex(
                  follower, Math.min(response.matchIndex(), leader.log().lastIndex()) + 1);
            });
  }

  // Liveness

  /**
   * Continues the simulation without faults. Fails unless, within {@link #RECOVERY_STEPS} steps,
   * the group has a leader and all its members have committed the leader's whole Raft log.
   */
  void recover() {
    cutOff = List.of();
    observer.observe(new SimulatedAction.EndFaults());
    for (int i = 0; i < RECOVERY_STEPS && !allAgree(); i++) {
      now++;
      for (SimulatedMember member : members) {
        act(Kind.CONFIRM, member, SimulatedMember::confirm);
        act(Kind.CHECK_TIMEOUTS, member, this::checkTimeouts);
        act(Kind.SYNC_LOG, member, SimulatedMember::syncLog);
        act(Kind.APPLY, member, changed -> changed.apply(safety));
        for (SimulatedMember other : members) {
          if (i % 2 == 0) {
            replicate(member, other);
          }
        }
      }
      if (changes != null) {
        changes.learnMembers();
      }
      network.endDelays();
      while (!network.isEmpty()) {
        network.deliverOldest();
        members.forEach(member -> act(Kind.CONFIRM, member, SimulatedMember::confirm));
      }
      safety.checkAll(members);
    }
    safety.require(allAgree(), () -> "the members do not agree, although there are no faults");
  }

  private boolean allAgree() {
    SimulatedMember leader =
        members.stream()
            .filter(SimulatedMember::isLeader)
            .max(Comparator.comparingLong(SimulatedMember::leaderTerm))
            .orElse(null);
    return leader != null
        && leader.raft().commitIndex() >= leader.raft().firstIndexOfTerm()
        && members.stream()
            .filter(member -> leader.raft().members().contains(member.name()))
            .allMatch(member -> agreesWithLeader(leader, member));
  }

  private static boolean agreesWithLeader(SimulatedMember leader, SimulatedMember member) {
    long last = leader.log().lastIndex();
    return member.log().lastIndex() == last
        && member.raft().commitIndex() == last
        && Objects.equals(member.raft().leader(), leader.name());
  }
}
