package toystore.toyctl.cli.context;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;
import toystore.toyctl.cluster.ShellWord;

/** The option that renames the columns of a product file. */
public final class ColumnsOption {
  @Option(
      names = "--columns",
      split = ",",
      paramLabel = "COLUMN=NAME",
      description =
          "What the file calls name, price, quantity or another column, for example"
              + " 'name=Title,price=Variant Price'. With limit= or 'Best before=', the"
              + " import passes over that column.")
  private List<String> columns = new ArrayList<>();

  /**
   * Returns this option as the user would type it, with a leading space, so that it can be appended
   * to a suggested command. Returns an empty string if the option was not given.
   */
  public String asArguments() {
    return columns.isEmpty() ? "" : " --columns " + ShellWord.quoted(String.join(",", columns));
  }

  public List<String> entries() {
    return List.copyOf(columns);
  }
}
