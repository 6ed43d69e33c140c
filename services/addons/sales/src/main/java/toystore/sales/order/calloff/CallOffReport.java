package toystore.sales.order.calloff;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.MessageCodec;
import toystore.internal.stored.calloff.CallOffChoices.Choice;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.internal.stored.journal.PoolCalledOff;
import toystore.protocol.api.CallOff;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Price;
import toystore.sales.message.CallOffMessage;

/**
 * Builds the answer to a call-off request: the refunds for each product, their totals, and
 * warnings.
 */
record CallOffReport(
    CallOffMessage request, PoolCalledOff callOff, PoolRows rows, PoolSurvey survey) {
  private static final int MAX_NAMED = 20;

  /**
   * The size limit for all product rows of the answer together. The answer must fit into one
   * message between nodes.
   */
  private static final int MAX_ROW_BYTES = 900_000;

  /**
   * Returns the answer, with one row for each product.
   *
   * @param forecasts the totals that a dry run predicts for each product, including the refunds
   *     that are already made. If a product is not in this map, its row shows only the refunds that
   *     are already made
   */
  CallOff answer(@Nullable Long number, boolean done, Map<String, RefundSums> forecasts) {
    List<CallOff.Row> products = new ArrayList<>();
    RefundSums total = RefundSums.NONE;
    long bytes = 0;
    for (Map.Entry<String, PoolSurvey.ProductOrders> product : survey.products.entrySet()) {
      RefundSums refunded = product.getValue().refunded;
      RefundSums whole = forecasts.getOrDefault(product.getKey(), refunded);
      CallOff.Row row = row(product.getKey(), whole, refunded);
      total = total.plus(row.choice() == null ? refunded : whole);
      bytes += MessageCodec.toCbor(row).length;
      if (bytes <= MAX_ROW_BYTES) {
        products.add(row);
      }
    }
    List<String> warnings = warnings();
    if (bytes > MAX_ROW_BYTES) {
      warnings.add("only the first " + products.size() + " products are listed");
    }
    return new CallOff(
        request.pool(),
        number,
        request.dryRun(),
        done,
        total.orders(),
        money(total.cents()),
        money(total.owedCents()),
        money(total.parts().staff()),
        request.dryRun() ? survey.reserved.cardinality() : survey.released,
        callOff.start().waiting(),
        rows.held(),
        products,
        warnings,
        total.parts().free() == 0 ? null : money(total.parts().free()));
  }

  private CallOff.Row row(String name, RefundSums whole, RefundSums refunded) {
    SaleSetup setup = rows.setup(name);
    Choice choice = callOff.choices().of(name);
    Long each = choice == null ? null : choice.eachCents();
    return new CallOff.Row(
        name,
        setup.described().title(),
        setup.uses().stream()
            .map(PoolUse::name)
            .filter(pool -> !pool.equals(request.pool()))
            .toList(),
        choice == null ? null : choice.word(),
        each == null ? null : new Price(each),
        whole.orders(),
        whole.tickets(),
        money(whole.cents()),
        refunded.orders(),
        refunded.tickets(),
        money(refunded.cents()));
  }

  private static BigDecimal money(long cents) {
    return BigDecimal.valueOf(cents, 2);
  }

  private List<String> warnings() {
    return Stream.of(
            warning(
                "the orders before "
                    + callOff.start().archived()
                    + " are archived, so these get no refund: %s",
                some(survey.archived.stream().boxed())),
            warning(
                "these orders of %s took no units of this pool, and get no refund: "
                    + some(survey.outside.stream().boxed()),
                products((_, found) -> found.outside > 0)),
            warning(
                "an earlier call-off chose otherwise for %s; that choice stays, and yours is ignored",
                products((name, _) -> isIgnored(name))),
            warning(
                "an earlier call-off chose otherwise for %s; its refunds stay as they are, and this one neither cancels nor pays those orders; refund them one by one if they should get more",
                products(this::differsFromEarlier)),
            warning(
                "the call-off of another pool has already refunded orders of %s; they get money again, which is correct only if that was another evening",
                products((name, found) ->
                    found.refundedForAnotherPool
                        && !chosen(name).fairShare()
                        && !chosen(name).equals(Choice.each(0)))),
            warning(
                "tickets of %s also get in at "
                    + some(survey.products.keySet().stream().flatMap(this::undatedDoors).distinct())
                    + ", which the fair share does not count without starts_at, so it cancels or refunds too much; set starts_at for each evening, or door to false for a pool that is none",
                products((name, _) -> undatedDoors(name).findAny().isPresent())),
            warning(
                "the amount is more than some buyers paid for %s; they get all their money back, and their tickets stay valid",
                products((name, found) ->
                    requireNonNullElse(chosen(name).eachCents(), 0L) > found.lowestPriceCents)))
        .flatMap(Optional::stream)
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private Stream<String> undatedDoors(String product) {
    return chosen(product).fairShare()
        ? requireNonNull(survey.products.get(product)).pools.stream()
            .filter(rows::isUndatedDoor)
            .sorted()
        : Stream.empty();
  }

  private Choice chosen(String product) {
    return requireNonNullElse(callOff.choices().of(product), Choice.CANCEL);
  }

  private boolean isIgnored(String product) {
    Choice asked = request.choices().of(product);
    return asked != null && !asked.equals(chosen(product));
  }

  private boolean differsFromEarlier(String product, PoolSurvey.ProductOrders found) {
    Choice choice = callOff.choices().of(product);
    List<Choice> earlier =
        found.choices.entrySet().stream()
            .filter(made -> made.getKey() == 0 || made.getKey() != callOff.first())
            .flatMap(made -> made.getValue().stream())
            .toList();
    if (choice == null || earlier.isEmpty()) {
      return false;
    }
    // Compare the seller's present choice for this product with the choices of earlier call-offs.
    // If the present choice is a fixed amount per ticket, it counts as unchanged if at least one
    // earlier refund had that amount.
    //
    // The other earlier refunds need not match, because the same choice can give smaller refunds: a
    // ticket that is worth less than the chosen amount gets only its value. Release 1.2.0 did not
    // record the choice, so the survey infers it from the amount of each refund, and mistakes such
    // a smaller refund for a different choice.
    return choice.eachCents() != null
        ? !earlier.contains(choice)
        : earlier.stream().anyMatch(made -> !made.equals(choice) && !made.equals(Choice.CANCEL));
  }

  private static Optional<String> warning(String sentence, String subjects) {
    return subjects.isEmpty()
        ? Optional.empty()
        : Optional.of(sentence.replaceFirst("%s", Matcher.quoteReplacement(subjects)));
  }

  /**
   * Returns the names of the products that match the predicate, as text for a message. The text is
   * empty if no product matches.
   */
  String products(BiPredicate<String, PoolSurvey.ProductOrders> property) {
    return some(
        survey.products.entrySet().stream()
            .filter(each -> property.test(each.getKey(), each.getValue()))
            .map(Map.Entry::getKey));
  }

  private static String some(Stream<?> all) {
    StringJoiner text = new StringJoiner("; ");
    long count = 0;
    for (Iterator<?> items = all.iterator(); items.hasNext(); ) {
      Object item = items.next();
      if (count++ < MAX_NAMED) {
        text.add(item.toString());
      }
    }
    return text + (count > MAX_NAMED ? " and " + (count - MAX_NAMED) + " more" : "");
  }
}
