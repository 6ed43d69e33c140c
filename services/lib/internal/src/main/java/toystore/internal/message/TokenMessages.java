package toystore.internal.message;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;
import toystore.internal.codec.RemovedFlag;
import toystore.internal.stored.token.StoredToken;
import toystore.internal.stored.token.TokenChange;
import toystore.internal.stored.token.TokenTable;

/** What front ends and toyctl exchange with the order leader about tokens. */
public final class TokenMessages {
  /** A front end accepts tokens for this long after it has sent a poll that was answered. */
  public static final Duration LEASE = Duration.ofSeconds(10);

  private TokenMessages() {}

  /**
   * A front end asks for the valid tokens.
   *
   * @param tag the {@link TokenTable#tag} of the tokens that it uses
   * @param file the content of its file {@code tokens}; null after the takeover, or if it cannot
   *     read the file
   * @param changes what toyctl has changed on its host without the log
   */
  public record Poll(
      String frontEnd, String tag, @Nullable List<StoredToken> file, List<TokenChange> changes)
      implements CborRecord {}

  /**
   * The answer to a poll. After the takeover, the log has all changes of the poll.
   *
   * @param tag empty before the takeover
   * @param tokens null if the poll had the same tag
   */
  @RemovedFlag(before = 0)
  public record Answer(String tag, @Nullable List<StoredToken> tokens)
      implements CborRecord.Lenient {}

  public record Listing(List<StoredToken> tokens) {}

  /**
   * The log has a change.
   *
   * @param behind the front ends that may still use earlier tokens
   */
  public record Changed(List<String> behind) {}
}
