package toystore.toyctl.cluster;

import java.time.Instant;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import toystore.productfile.TimeText;
import toystore.protocol.api.Refusal;

/** What helps a user whom a sale time or a queue has refused. */
final class RefusalHints {
  private RefusalHints() {}

  /** Continues the store's message, whose times are in UTC. */
  static String addition(@Nullable Refusal refusal) {
    if (refusal == null || refusal.opensAt() == null) {
      return "";
    }
    String local =
        TimeText.format(Instant.parse(refusal.opensAt()).toEpochMilli(), ZoneId.systemDefault());
    return local.endsWith("Z") ? "" : ", which is " + local;
  }

  /** A command that helps, or else the given one. */
  static String remedy(@Nullable Refusal refusal, String otherwise) {
    if (refusal == null) {
      return otherwise;
    }
    return switch (refusal.reason()) {
      case NOT_OPEN ->
          "toyctl pool list   # checkout create --wait enters a queue before the opening";
      case CLOSED ->
          "toyctl product list   # pool set or product set --closes-at none reopens a sale";
      case OTHERS_WAITING -> "toyctl checkout create --help   # --wait joins the queue";
      case ALREADY_WAITING -> "toyctl checkout list --state waiting   # add --customer";
      case QUEUE_FULL -> "toyctl pool list";
      case WAITING -> "toyctl checkout get --help   # --await-turn waits for the turn";
      default -> otherwise;
    };
  }
}
