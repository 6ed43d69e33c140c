package toystore.internal.message;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;
import toystore.internal.codec.RemovedFlag;
import toystore.internal.stored.token.StoredToken;
import toystore.internal.stored.token.TokenChange;
import toystore.internal.stored.token.TokenTable;

/**
 * The messages about access tokens that front ends and toyctl exchange with the order leader.
 *
 * <p>A store first keeps its tokens in the file {@code tokens} of each host. In the
 * <em>takeover</em>, the order leader copies them into the order log, and the files are ignored
 * from then on.
 */
public final class TokenMessages {
  /**
   * How long a front end keeps accepting the tokens in its copy without a new answer from the order
   * leader. The time counts from when the front end sent the last {@link Poll} that was answered.
   */
  public static final Duration LEASE = Duration.ofSeconds(10);

  private TokenMessages() {}

  /**
   * A request in which a front end asks for the valid tokens.
   *
   * @param tag the {@link TokenTable#tag} of the tokens that the front end currently uses
   * @param file the content of the front end's file {@code tokens}; null after the takeover, or if
   *     the front end cannot read the file
   * @param changes the changes of tokens that toyctl has made locally on the front end's host, and
   *     that the order log may not contain yet
   */
  public record Poll(
      String frontEnd, String tag, @Nullable List<StoredToken> file, List<TokenChange> changes)
      implements CborRecord {}

  /**
   * The answer to a poll. After the takeover, an answer also confirms that the order log contains
   * all changes that the poll has sent.
   *
   * @param tag the tag of the current tokens; empty before the takeover
   * @param tokens the current tokens, or null if the poll had the same tag
   */
  @RemovedFlag(before = 0)
  public record Answer(String tag, @Nullable List<StoredToken> tokens)
      implements CborRecord.Lenient {}

  public record Listing(List<StoredToken> tokens) {}

  /**
   * The answer to a change of tokens, after the change is committed to the order log.
   *
   * @param behind the names of the front ends that may still use the tokens from before the change
   */
  public record Changed(List<String> behind) {}
}
