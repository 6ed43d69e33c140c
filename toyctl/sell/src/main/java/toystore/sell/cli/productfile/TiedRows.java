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
 * Finds the rows of an import that are <em>tied</em>, meaning that they must be sent in one
 * request. The catalog checks the sale setup after each request, and could refuse a state in which
 * only some of these rows have changed.
 *
 * <p>Two changes of a stored pool create ties: a change of whether tickets are admitted at the pool
 * (its field {@code door}), and a change of the evening of which the pool is a share (its field
 * {@code part_of}). Such a pool is tied to the stored products that use it. It is also tied to the
 * pools that are its shares before or after the import.
 */
final class TiedRows {
  private final Map<String, StoredProduct> before;
  private final Map<String, StoredProduct> after;

  /**
   * A union-find structure of the tied rows. It maps each name to its parent. The root represents a
   * set of tied rows, and maps to itself.
   */
  private final Map<String, String> parents = new HashMap<>();

  TiedRows(Map<String, StoredProduct> before, Map<String, StoredProduct> after) {
    this.before = before;
    this.after = after;
    before.forEach((name, was) -> {
      if (was.product().pool() && SetupRisks.concernsUsers(was.stock(), row(name).stock())) {
        parents.put(name, name);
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
   * Divides the names of the changed rows into lists that must each be sent in one request. Untied
   * pools come first, then the sets of tied rows, and then untied products. Within each of these
   * three parts, the rows keep their given order, in which pools come first.
   */
  List<List<String>> groups(Collection<String> changed) {
    List<List<String>> pools = new ArrayList<>();
    Map<String, List<String>> tied = new LinkedHashMap<>();
    List<List<String>> products = new ArrayList<>();
    for (String name : changed) {
      // A row whose sale setup stays the same can be sent alone, because a new price or quantity
      // cannot make the setup risky.
      if (parents.containsKey(name) && !hasSameSetup(name)) {
        tied.computeIfAbsent(group(name), _ -> new ArrayList<>()).add(name);
      } else {
        (row(name).product().pool() ? pools : products).add(List.of(name));
      }
    }
    return Stream.of(pools, tied.values(), products).flatMap(Collection::stream).toList();
  }

  /** Ties a row to a pool, if that pool already belongs to a set of tied rows. */
  private void tie(String name, String pool) {
    if (parents.containsKey(pool)) {
      parents.put(group(name), group(pool));
    }
  }

  private String group(String name) {
    String group = name;
    while (!parents.getOrDefault(group, group).equals(group)) {
      group = requireNonNull(parents.get(group));
    }
    // Path compression: the next search for this name reaches the root directly.
    parents.put(name, group);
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
