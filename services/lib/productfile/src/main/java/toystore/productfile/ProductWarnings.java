package toystore.productfile;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Warnings about the products of a file. Each warning is one line that names its products. */
public final class ProductWarnings {
  private final int mostNamed;
  private final Map<String, List<String>> products = new LinkedHashMap<>();

  /**
   * Creates an empty list of warnings.
   *
   * @param mostNamed the most products that one line lists by name. Further products appear only as
   *     a count, as in "and 3 more"
   */
  public ProductWarnings(int mostNamed) {
    this.mostNamed = mostNamed;
  }

  public void add(String warning, String name) {
    add(warning, name, "");
  }

  /**
   * Adds a product to a warning.
   *
   * @param fact a text that is printed after the product's name, such as "has -3"; can be empty
   */
  public void add(String warning, String name, String fact) {
    products
        .computeIfAbsent(warning, _ -> new ArrayList<>())
        .add("'" + name + "'" + (fact.isEmpty() ? "" : " " + fact));
  }

  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    products.forEach((warning, all) -> {
      int named = Math.min(mostNamed, all.size());
      lines.add(
          (warning + ": " + String.join("; ", all.subList(0, named)))
              + (named == all.size() ? "" : "; and " + (all.size() - named) + " more"));
    });
    return lines;
  }
}
