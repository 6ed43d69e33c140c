package toystore.order.log;

import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import toystore.order.OrderAddOn;
import toystore.order.journal.Journal;
import toystore.order.token.TokenFeature;

/**
 * The features of the core, and in the tests of {@code services/addons/sales} also those of that
 * add-on.
 */
public final class TestFeatures {
  private TestFeatures() {}

  public static List<OrderFeature> of(Journal journal) {
    List<OrderFeature> features = new ArrayList<>(List.of(new TokenFeature(journal)));
    ServiceLoader.load(OrderAddOn.class).forEach(sales -> features.addAll(sales.features(journal)));
    return features;
  }
}
