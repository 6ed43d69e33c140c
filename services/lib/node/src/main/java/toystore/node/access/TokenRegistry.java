package toystore.node.access;

import com.github.benmanes.caffeine.cache.Ticker;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.TokenMessages;
import toystore.internal.stored.token.StoredToken;
import toystore.internal.stored.token.TokenChange;
import toystore.internal.time.Deadline;
import toystore.runtime.authority.AccessToken;
import toystore.runtime.authority.TokenFile;
import toystore.runtime.cluster.LoggedTokens;

/**
 * The access tokens that a front end accepts. In a new store, each front end uses the token file of
 * its host. The order leader then writes the tokens of all these files to its Raft log, which is
 * called the <em>takeover</em>. From then on, each front end uses the tokens of the Raft log, for
 * which it polls the order leader (docs/internals/design/node.md#tokens).
 */
public final class TokenRegistry {
  private static final System.Logger LOG = System.getLogger(TokenRegistry.class.getName());
  private static final long CHECK_NANOS = Duration.ofSeconds(1).toNanos();

  /** The modification time that stands for a file that does not exist. */
  private static final FileTime ABSENT = FileTime.fromMillis(0);

  private final TokenFile file;
  private final Ticker clock;

  private volatile Map<String, AccessToken> byHash = Map.of();
  private volatile long nextCheck;
  private volatile long leaseEnd;
  private volatile CountDownLatch renewal = new CountDownLatch(1);

  // The lock of this object guards the following fields.
  /**
   * The tag with which the order leader identifies its current list of tokens, or an empty string
   * before the takeover.
   */
  private String tag = "";

  private List<StoredToken> loggedTokens = List.of();
  private List<StoredToken> fileTokens = List.of();
  private List<TokenChange> changes = List.of();
  private final Set<UUID> delivered = new HashSet<>();
  private List<FileTime> changeTimes = List.of();

  /** The reason why the last read of the token files failed, or an empty string if it succeeded. */
  private String problem = "";

  public TokenRegistry(TokenFile file, Ticker clock) {
    this.file = file;
    this.clock = clock;
    this.nextCheck = clock.read();
    this.leaseEnd = nextCheck;
  }

  /** Whether the order leader has confirmed the tokens recently enough to rely on them. */
  public boolean isCurrent() {
    return clock.read() - leaseEnd < 0;
  }

  /**
   * Waits at most the given time until {@link #isCurrent} is true, and returns whether it is.
   * Hundreds of requests can wait here for the next answer of the order leader. They wait on a
   * latch, because polling would take the CPU time that is needed to get that answer. They take no
   * lock, because {@link #accept} would have to queue behind them for it.
   */
  boolean awaitCurrent(Duration time) throws InterruptedException {
    Deadline deadline = Deadline.in(time);
    while (true) {
      CountDownLatch next = renewal;
      if (isCurrent() || !next.await(deadline.left().toNanos(), TimeUnit.NANOSECONDS)) {
        return isCurrent();
      }
    }
  }

  /** The token with this secret, or null if there is none. */
  public @Nullable AccessToken find(String secret) {
    if (clock.read() - nextCheck >= 0) {
      check();
    }
    // The time that this look-up takes depends on the hash only, and so reveals no secret.
    return byHash.get(AccessToken.hash(secret));
  }

  /**
   * Builds the next poll, with which this front end asks the order leader for the valid tokens. The
   * poll also carries the changes of tokens on this host that the leader has not received yet.
   */
  public synchronized TokenMessages.Poll poll(String frontEnd) {
    useChangedFiles();
    return new TokenMessages.Poll(
        frontEnd, tag, tag.isEmpty() && problem.isEmpty() ? fileTokens : null, undelivered());
  }

  /**
   * Applies the order leader's answer to a poll. The front end may then rely on its tokens for
   * {@link TokenMessages#LEASE}, counted from the time at which the poll was sent.
   *
   * @param sentNanos when the poll was sent
   */
  public synchronized void accept(
      TokenMessages.Poll poll, TokenMessages.Answer answer, long sentNanos) {
    tag = answer.tag();
    if (tag.isEmpty()) {
      delivered.clear();
    } else {
      poll.changes().forEach(change -> delivered.add(change.id()));
    }
    List<StoredToken> tokens = answer.tokens();
    loggedTokens = tokens == null ? loggedTokens : tokens;
    if (!tag.equals(poll.tag()) || !poll.changes().isEmpty()) {
      publish();
    }
    leaseEnd = sentNanos + TokenMessages.LEASE.toNanos();
    CountDownLatch done = renewal;
    renewal = new CountDownLatch(1);
    done.countDown();
  }

  private List<TokenChange> undelivered() {
    return changes.stream().filter(change -> !delivered.contains(change.id())).toList();
  }

  /**
   * Rebuilds the map of accepted tokens. Before the takeover, these are the tokens of this host's
   * token file. After it, they are the tokens that the order leader has reported.
   *
   * <p>After the takeover, toyctl can still record changes of tokens in this host's files, and
   * {@link #poll} sends these changes to the order leader. A revoked token is refused at once, even
   * before the revocation is in the Raft log. A new token is accepted only when the order leader
   * reports it. Each change has an id, and the leader ignores an id that it has already seen. So a
   * change that is sent twice cannot bring back a token that was revoked in between.
   */
  private void publish() {
    Map<String, AccessToken> tokens = new HashMap<>();
    (tag.isEmpty() ? fileTokens : loggedTokens)
        .forEach(token -> tokens.put(token.hash(), LoggedTokens.token(token)));
    if (!tag.isEmpty()) {
      for (TokenChange change : undelivered()) {
        tokens.values().removeIf(token -> token.name().equals(change.ended()));
      }
    }
    byHash = Map.copyOf(tokens);
  }

  /**
   * Checks the token files for changes if a check is due. Other requests block until the check is
   * complete, because the tokens in memory may be missing or long outdated.
   */
  private synchronized void check() {
    if (clock.read() - nextCheck >= 0) {
      useChangedFiles();
    }
  }

  /** Reads the files again if they have changed. */
  synchronized void useChangedFiles() {
    long now = clock.read();
    List<FileTime> times = List.of(changeTime(file.path()), changeTime(file.changesPath()));
    if (!times.equals(changeTimes)) {
      try {
        changes = file.changes().stream().map(LoggedTokens::change).toList();
        fileTokens = file.read().stream().map(LoggedTokens::stored).toList();
        changeTimes = times;
        problem = "";
      } catch (FileSystemException e) {
        // For example, a file belongs to root. The next check tries to read the file again, even if
        // its modification time is the same, because a change of the owner does not update that
        // time.
        warn("the changed access tokens are not used: " + e);
      } catch (IOException e) {
        // A file is damaged, so drop the tokens of this host's token file. Keeping the tokens from
        // the last read would be unsafe, because one of them may have been revoked since then.
        warn("the access tokens in this host's files are not used: " + e.getMessage());
        fileTokens = List.of();
        changeTimes = times;
      }
      publish();
    }
    nextCheck = now + CHECK_NANOS;
  }

  private void warn(String now) {
    if (!now.equals(problem)) {
      problem = now;
      LOG.log(Level.WARNING, "{0}", now);
    }
  }

  private static FileTime changeTime(Path path) {
    try {
      return Files.getLastModifiedTime(path);
    } catch (IOException _) {
      return ABSENT;
    }
  }
}
