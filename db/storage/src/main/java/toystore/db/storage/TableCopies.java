package toystore.db.storage;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Repairs the tables after a crash during {@code ALTER TABLE}. To add a column to table T, H2 fills
 * a copy with a name such as {@code T_COPY_3_0}, drops T, and renames the copy to T. H2 commits
 * between these steps, so a crash can leave the copy behind.
 */
final class TableCopies {
  private static final String SUFFIX = "_COPY_\\d+_\\d+$";

  private TableCopies() {}

  /**
   * Drops each leftover copy whose original table still exists. If the original was already
   * dropped, the copy is complete, and this method gives it the original's name.
   */
  static void repair(Connection connection) throws SQLException {
    List<String> tables = names(connection, "SHOW TABLES");
    Map<String, List<String>> byOriginal =
        tables.stream().collect(Collectors.groupingBy(name -> name.replaceFirst(SUFFIX, "")));
    for (Map.Entry<String, List<String>> group : byOriginal.entrySet()) {
      String original = group.getKey();
      List<String> copies = new ArrayList<>(group.getValue());
      if (copies.remove(original)) {
        for (String copy : copies) {
          Sql.update(connection, "DROP TABLE " + copy);
        }
      } else if (copies.size() == 1) {
        // Rename the copy only if there is exactly one. Older releases could leave several copies,
        // and it is then unknown which copy is complete.
        rename(connection, copies.getFirst(), original);
      }
    }
  }

  /**
   * Gives a copy, its indexes and its constraints their original names. Renames the table last, so
   * that the next start finds the copy and continues the repair if another crash interrupts this
   * method.
   */
  private static void rename(Connection connection, String copy, String original)
      throws SQLException {
    String prefix = copy + "_";
    for (String name : names(connection, "SELECT index_name FROM information_schema.indexes")) {
      if (name.startsWith(prefix)) {
        Sql.update(
            connection, "ALTER INDEX " + name + " RENAME TO " + name.substring(prefix.length()));
      }
    }
    for (String name :
        names(connection, "SELECT constraint_name FROM information_schema.table_constraints")) {
      if (name.startsWith(prefix)) {
        String plain = name.substring(prefix.length());
        Sql.update(
            connection, "ALTER TABLE " + copy + " RENAME CONSTRAINT " + name + " TO " + plain);
      }
    }
    Sql.update(connection, "ALTER TABLE " + copy + " RENAME TO " + original);
  }

  static List<String> names(Connection connection, String query) throws SQLException {
    return Sql.list(connection, query, row -> row.getString(1));
  }
}
