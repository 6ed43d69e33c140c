package toystore.order.token;

import static java.util.Objects.requireNonNull;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import toystore.internal.http.ApiException;
import toystore.internal.message.TokenMessages;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.journal.TokensChanged;
import toystore.internal.stored.token.EndedTokens;
import toystore.internal.stored.token.StoredToken;
import toystore.internal.stored.token.TokenChange;
import toystore.internal.stored.token.TokenTable;
import toystore.order.journal.JournalBook;
import toystore.order.log.OrderLog;

/**
 * Manages the access tokens on the order leader (docs/internals/design/node.md#tokens). Before each
 * call, this replica must have applied all committed entries.
 *
 * <p>A store begins with a file of tokens on each host. When all front ends have sent their files,
 * the leader writes the union of the tokens to the journal. This is the <i>takeover</i>, after
 * which the files are ignored.
 *
 * <p>A front end polls for the tokens twice a second. Each answer gives it a lease: it may use the
 * tokens for ten seconds from the time when it sent the poll. A revocation is complete when each
 * front end has either reported that it has the new tokens, or has not polled for ten seconds. A
 * new leader has not seen the earlier polls, so it counts the ten seconds from the first poll that
 * it receives.
 */
public final class TokenService {
  private static final System.Logger LOG = System.getLogger(TokenService.class.getName());
  private static final UUID TAKEOVER = CheckoutIds.of("takeover");

  /** The length of a front end's lease, plus a margin for clocks that run at different speeds. */
  private static final long LEASE_NANOS =
      TokenMessages.LEASE.plus(Duration.ofMillis(100)).toNanos();

  /** Proposes changes of the tokens to the Raft log, and returns when they have been applied. */
  @FunctionalInterface
  public interface Proposer {
    void propose(List<TokenChange> changes) throws Exception;
  }

  private record ReceivedPoll(TokenMessages.Poll poll, long nanos) {}

  private final JournalBook journal;
  private final TokenFeature tokens;
  private final EndedTokens ended;
  private final Proposer proposer;
  private final Supplier<List<String>> frontEnds;
  private final LongSupplier term;
  private final LongSupplier nanos;

  /**
   * Serialises changes, so that two operators cannot both find the same token name unused and
   * create it.
   */
  private final ReentrantLock changing = new ReentrantLock();

  /** The last poll that each front end has sent during the Raft term {@link #heardTerm}. */
  private final Map<String, ReceivedPoll> lastPolls = new HashMap<>();

  private long heardTerm = -1;
  private long heardSince;

  public TokenService(
      OrderLog log,
      EndedTokens ended,
      Proposer proposer,
      Supplier<List<String>> frontEnds,
      LongSupplier term,
      LongSupplier nanos) {
    this.journal = log.journal();
    this.tokens = log.feature(TokenFeature.class);
    this.ended = ended;
    this.proposer = proposer;
    this.frontEnds = frontEnds;
    this.term = term;
    this.nanos = nanos;
  }

  public TokenTable table() {
    return tokens.table().at(System.currentTimeMillis());
  }

  private synchronized Map<String, ReceivedPoll> lastPolls() {
    long now = term.getAsLong();
    if (now != heardTerm) {
      heardTerm = now;
      heardSince = nanos.getAsLong();
      lastPolls.clear();
    }
    return lastPolls;
  }

  public TokenMessages.Answer answer(TokenMessages.Poll poll) throws Exception {
    synchronized (this) {
      lastPolls().put(poll.frontEnd(), new ReceivedPoll(poll, nanos.getAsLong()));
    }
    if (!tokens.table().takenOver()) {
      propose(takeover());
    }
    if (!tokens.table().takenOver()) {
      return new TokenMessages.Answer("", null);
    }
    for (TokenChange noted : poll.changes()) {
      proposeLocalChange(noted);
    }
    repeatLostRevocations();
    TokenTable table = table();
    return new TokenMessages.Answer(
        table.tag(), table.tag().equals(poll.tag()) ? null : table.tokens());
  }

  /**
   * Repeats the revocations and replacements of tokens that were lost in a restore, so that a
   * restore does not make an old token valid again. The restore has found these changes in the
   * newer backups, and saved them in a file; see {@link EndedTokens}.
   */
  private void repeatLostRevocations() throws Exception {
    while (!ended.dueIn(table()).stream().allMatch(this::isLogged)) {
      changing.lockInterruptibly();
      try {
        propose(ended.dueIn(table()));
      } finally {
        changing.unlock();
      }
    }
  }

  /**
   * Proposes a change that toyctl made locally on a front end's host, and that the front end has
   * sent with its poll. A token's name must not be used twice, because two clients with the same
   * name would share their idempotency keys. So if the change would add a token under a name that
   * has been used before, only the change's id is recorded, and the change has no effect.
   */
  private void proposeLocalChange(TokenChange change) throws Exception {
    changing.lockInterruptibly();
    try {
      if (isLogged(change) || !takesUsedName(change)) {
        propose(List.of(change));
      } else {
        LOG.log(
            Level.WARNING,
            "access token not added, because its name is taken: {0}",
            change.added().getFirst().name());
        propose(List.of(withoutEffect(change)));
      }
    } finally {
      changing.unlock();
    }
  }

  private static TokenChange withoutEffect(TokenChange change) {
    return new TokenChange(change.id(), null, 0, List.of());
  }

  private boolean takesUsedName(TokenChange change) {
    return change.ended() == null
        && change.added().stream().anyMatch(token -> tokens.wasNameUsed(token.name()));
  }

  /** Returns the reason why the takeover cannot happen yet, or an empty string if it can. */
  synchronized String obstacle() {
    List<String> missing = new ArrayList<>(frontEnds.get());
    lastPolls().values().stream()
        .filter(last -> last.poll().file() != null)
        .forEach(last -> missing.remove(last.poll().frontEnd()));
    return missing.isEmpty()
        ? ""
        : String.join(", ", missing) + " must run this version and read the file 'tokens'";
  }

  /**
   * Returns the changes that make up the takeover, or an empty list if a front end has not sent its
   * file yet. The first change adds the tokens from all files. It is followed by the changes that
   * toyctl has made locally on the hosts.
   *
   * <p>A token that a local change adds is left out of the first change, although it is in a file.
   * Suppose that toyctl has revoked a name, and has then added a new token with that name. If the
   * first change added the new token, the revocation would come after it, and would revoke the new
   * token too.
   */
  private synchronized List<TokenChange> takeover() {
    if (!obstacle().isEmpty()) {
      return List.of();
    }
    Map<String, StoredToken> byHash = new LinkedHashMap<>();
    List<TokenChange> changes = new ArrayList<>();
    for (ReceivedPoll last : lastPolls.values()) {
      Stream.ofNullable(last.poll().file())
          .flatMap(List::stream)
          .forEach(token -> byHash.putIfAbsent(token.hash(), token));
      changes.addAll(last.poll().changes());
    }
    changes.forEach(change -> change.added().forEach(token -> byHash.remove(token.hash())));
    changes.addFirst(new TokenChange(TAKEOVER, null, 0, List.copyOf(byHash.values())));
    return Collections.unmodifiableList(changes);
  }

  private boolean isLogged(TokenChange change) {
    return journal.byKey(change.id()) != null;
  }

  private void propose(List<TokenChange> changes) throws Exception {
    List<TokenChange> fresh = changes.stream().filter(change -> !isLogged(change)).toList();
    if (!fresh.isEmpty()) {
      proposer.propose(fresh);
    }
    for (TokenChange change : fresh) {
      if (change.ended() != null) {
        LOG.log(Level.INFO, "access token ended: {0}", change.ended());
      }
      change.added().forEach(token -> LOG.log(Level.INFO, "access token added: {0}", token.name()));
    }
  }

  /**
   * Applies a change that an operator has requested. Call this only after the takeover.
   *
   * @throws ApiException with status 409 if the change creates a token whose name has been used
   *     before, or revokes or replaces a token that does not exist
   */
  public void change(TokenChange change) throws Exception {
    changing.lockInterruptibly();
    try {
      String name = change.ended();
      boolean possible = name == null ? !takesUsedName(change) : table().has(name);
      // Record even a refused change, under its id but without effect. Each id is applied only
      // once, so a delayed copy of the refused request cannot succeed later.
      propose(List.of(possible ? change : withoutEffect(change)));
      if (requireNonNull(journal.byKey(change.id())).entry() instanceof TokensChanged(var logged)
          && logged.equals(withoutEffect(change))) {
        throw new ApiException(
            409,
            name == null
                ? "a token has this name already, or had it; a new client needs another name, or it would inherit the old one's keys"
                : "there is no token with this name");
      }
    } finally {
      changing.unlock();
    }
  }

  /**
   * Returns the front ends that may still use outdated tokens: they have not reported the current
   * tokens, and their lease may not have expired yet.
   */
  public synchronized List<String> behind() {
    Set<String> names = new TreeSet<>(frontEnds.get());
    names.addAll(lastPolls().keySet());
    long now = nanos.getAsLong();
    names.removeIf(name -> {
      ReceivedPoll last = lastPolls.get(name);
      return last == null
          ? now - heardSince > LEASE_NANOS
          : last.poll().tag().equals(table().tag()) || now - last.nanos() > LEASE_NANOS;
    });
    return List.copyOf(names);
  }
}
