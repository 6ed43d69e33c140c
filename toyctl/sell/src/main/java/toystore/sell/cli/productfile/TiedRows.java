package toystore.sell.cli.productfile;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import toystore.internal.stored.catalog.SetupRisks;
import toystore.protocol.api.PoolUse;

/**
 * Finds the rows of an import that must be in one request, because the catalog judges the set-up
 * that each request leaves. A stored pool that gets another door or evening is tied to its stored
 * products, and to the shares that join it.
 */
final class TiedRows {
  private final Map<String, StoredProduct> before;
  private final Map<String, StoredProduct> after;

  /** Leads from each tied name towards the one that stands for its group, which leads to itself. */
  private final Map<String, String> leads = new HashMap<>();

  TiedRows(Map<String, StoredProduct> before, Map<String, StoredProduct> after) {
    this.before = before;
    this.after = after;
    before.forEach((name, was) -> {
      if (was.product().pool() && SetupRisks.concernsUsers(was.stock(), row(name).stock())) {
        leads.put(name, name);
      }
    });
    for (String name : after.keySet()) {
      versions(name)
          .flatMap(pool -> Stream.ofNullable(pool.setup().described().partOf()))
          .forEach(evening -> tie(name, evening));
    }
    before.forEach((name, was) -> {
      if (!was.retired()) {
        versions(name)
            .flatMap(product -> product.uses().stream().map(PoolUse::name))
            .forEach(pool -> tie(name, pool));
      }
    });
  }

  /**
   * Groups the changed rows: first the single pools, then the tied rows, and then the single
   * products. Otherwise the rows keep their order, in which pools come first.
   */
  List<List<String>> groups(Collection<String> changed) {
    List<List<String>> pools = new ArrayList<>();
    Map<String, List<String>> tied = new LinkedHashMap<>();
    List<List<String>> products = new ArrayList<>();
    for (String name : changed) {
      // A new price or quantity brings no risk.
      if (leads.containsKey(name) && !hasSameSetup(name)) {
        tied.computeIfAbsent(group(name), _ -> new ArrayList<>()).add(name);
      } else {
        (row(name).product().pool() ? pools : products).add(List.of(name));
      }
    }
    return Stream.of(pools, tied.values(), products).flatMap(Collection::stream).toList();
  }

  /** Adds a row to the group of a pool, if that pool has one. */
  private void tie(String name, String pool) {
    if (leads.containsKey(pool)) {
      leads.put(group(name), group(pool));
    }
  }

  private String group(String name) {
    String group = name;
    while (!leads.getOrDefault(group, group).equals(group)) {
      group = requireNonNull(leads.get(group));
    }
    // The next search for this name takes the short way.
    leads.put(name, group);
    return group;
  }

  private boolean hasSameSetup(String name) {
    StoredProduct was = before.get(name);
    return was != null && !was.retired() && was.setup().equals(row(name).setup());
  }

  private Stream<StoredProduct> versions(String name) {
    return Stream.concat(Stream.ofNullable(before.get(name)), Stream.of(row(name)));
  }

  private StoredProduct row(String name) {
    return requireNonNull(after.get(name));
  }
}
