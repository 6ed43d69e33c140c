package toystore.order.log;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborReader;
import toystore.internal.codec.CborRecord;
import toystore.internal.stored.step.CheckoutStep;
import toystore.internal.stored.token.TokenChange;
import toystore.protocol.api.Added;

/**
 * The encoding that the commands {@code Sell} and {@code ChangeTokens} share. Released versions
 * have written this format, so it must stay. A {@code ChangeTokens} command has {@code tokens}, and
 * its {@code steps} and {@code due} are empty. In a {@code Sell} command, {@code tokens} is null.
 */
record SellOrTokens(
    long timeMs,
    long wallMs,
    List<CheckoutStep> steps,
    List<Long> due,
    @Added @Nullable List<TokenChange> tokens)
    implements CborRecord {
  static OrderLogCommand readCommand(CborReader in) throws IOException {
    SellOrTokens read = in.record(SellOrTokens.class);
    if (read.tokens == null) {
      return new OrderLogCommand.Sell(read.timeMs, read.wallMs, read.steps, read.due);
    }

    if (!read.steps.isEmpty() || !read.due.isEmpty()) {
      throw in.failure("a change of tokens without checkouts");
    }

    return new OrderLogCommand.ChangeTokens(read.timeMs, read.wallMs, read.tokens);
  }
}
