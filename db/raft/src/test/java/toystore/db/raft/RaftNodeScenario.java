package toystore.db.raft;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import toystore.db.log.IndeterminateException;
import toystore.db.log.Member;
import toystore.db.log.NotLeaderException;
import toystore.db.log.ReplicatedLog;
import toystore.tests.support.simulation.RaceScenario;

/**
 * Three {@link RaftNode}s elect a leader. Then two threads submit a command each, and read on the
 * leader or on a follower. Meanwhile, the leader may transfer leadership or be closed. Each
 * submission and each barrier must end without the help of a timer, and its outcome must be true.
 */
public final class RaftNodeScenario extends RaceScenario {
  private enum Disturbance {
    NONE,
    STEP_DOWN,
    CLOSE
  }

  private static final int FOLLOWER = 0;
  private static final int SUCCESSOR = 1;
  private static final int LEADER = 2;

  private final List<ScenarioMember> members = new ArrayList<>();
  private final List<RaftNode> nodes = new ArrayList<>();
  private final List<Byte> refused = new CopyOnWriteArrayList<>();
  private final List<Byte> acknowledged = new CopyOnWriteArrayList<>();
  private final CountDownLatch firstOutcome = new CountDownLatch(1);
  private Disturbance disturbance = Disturbance.NONE;

  @Override
  protected void run(Random random) throws IOException, InterruptedException {
    List<Disturbance> all = List.of(Disturbance.values());
    disturbance = all.get(random.nextInt(all.size()));
    boolean disturbsReads = random.nextBoolean();
    for (Member self : ScenarioMember.MEMBERS) {
      startNode(new ScenarioMember(self, random.nextInt(4) == 0));
    }
    race(() -> members.get(LEADER).leads.join());
    // A follower whose leader was closed may have to wait for the next election.
    int secondReader = disturbance == Disturbance.CLOSE ? LEADER : FOLLOWER;
    race(
        () -> submitAndRead((byte) 1, LEADER),
        () -> submitAndRead((byte) 2, secondReader),
        () -> {
          if (disturbsReads) {
            firstOutcome.await();
          }
          disturb();
        });
    for (int i = LEADER; i >= 0; i--) {
      if (i != LEADER || disturbance != Disturbance.CLOSE) {
        close(i);
      }
    }
    checkAppliedCommands();
  }

  private void startNode(ScenarioMember member) throws IOException {
    Duration firstElection = nodes.size() == LEADER ? Duration.ZERO : ScenarioMember.NEVER;
    RaftNode node =
        new RaftNode(
            member.group,
            member.voteFile,
            member.persistent,
            member.log,
            ScenarioMember.settings(firstElection),
            member,
            member,
            ScenarioMember.NEVER);
    members.add(member);
    nodes.add(node);
    node.start();
  }

  private void submitAndRead(byte command, int reader) {
    submit(command);
    firstOutcome.countDown();
    List<Byte> expected = List.copyOf(acknowledged);
    try {
      nodes.get(reader).barrier().join();
      check(members.get(reader).applied().containsAll(expected), "a read is stale");
    } catch (CompletionException e) {
      // A follower cannot read before it knows the leader.
      boolean mayFail = disturbance != Disturbance.NONE || reader != LEADER;
      if (!mayFail
          || !(e.getCause() instanceof IOException || e.getCause() instanceof NotLeaderException)) {
        throw e;
      }
    }
  }

  private void submit(byte command) {
    try {
      ReplicatedLog.Applied result = nodes.get(LEADER).submit(new byte[] {command}).join();
      check(result.result().equals(command), "a submission has the result of another command");
      check(
          members.get(LEADER).applied().indexOf(command) == result.index(),
          "a submission has the wrong index");
      acknowledged.add(command);
    } catch (CompletionException e) {
      if (disturbance != Disturbance.NONE && e.getCause() instanceof NotLeaderException) {
        refused.add(command);
      } else if (disturbance == Disturbance.NONE
          || !(e.getCause() instanceof IndeterminateException)) {
        throw e;
      }
    }
  }

  private void disturb() throws IOException {
    switch (disturbance) {
      case NONE -> {}
      case STEP_DOWN -> {
        Member successor = ScenarioMember.MEMBERS.get(SUCCESSOR);
        nodes.get(LEADER).transferLeadership(successor, ScenarioMember.NEVER.toNanos());
        members.get(SUCCESSOR).leads.join();
        nodes.get(SUCCESSOR).barrier().join();
      }
      case CLOSE -> close(LEADER);
    }
  }

  private void close(int index) throws IOException {
    nodes.get(index).close();
    members.get(index).closed();
  }

  private void checkAppliedCommands() {
    for (ScenarioMember member : members) {
      List<Byte> applied = member.applied();
      check(Collections.disjoint(applied, refused), "a refused command was applied");
      for (byte command : acknowledged) {
        check(Collections.frequency(applied, command) <= 1, "a command was applied twice");
      }
      for (ScenarioMember other : members) {
        int common = Math.min(applied.size(), other.applied().size());
        check(
            applied.subList(0, common).equals(other.applied().subList(0, common)),
            "two members have applied different commands");
      }
    }
    check(
        disturbance != Disturbance.STEP_DOWN
            || members.get(SUCCESSOR).applied().containsAll(acknowledged),
        "the new leader lacks an acknowledged command");
  }
}
