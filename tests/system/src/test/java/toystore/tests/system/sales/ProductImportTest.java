package toystore.tests.system.sales;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlProcess;

@LongSuite.Browsers
class ProductImportTest {
  private static ToyctlProcess.Outcome run(TestStore store, String command) {
    return store.toyctl().succeeds(command.split(" ", -1));
  }

  @Test
  @DisplayName("Another shop's file starts a store, and an export brings its stock back exactly")
  void roundTrip() throws IOException {
    try (TestStore store = TestStore.prepare()) {
      Path file = store.directory().resolve("products.csv");
      Files.writeString(file, "SKU;Stock;Title;Price\n1;1.200;Kite;12,50 €\n2;7;=1+1;3 €\n");
      String columns = " --columns name=Title,quantity=Stock";
      assertThat(run(store, "up --catalog " + file + columns).err()).contains("not read: SKU");
      assertThat(run(store, "product import " + file + columns).out()).contains("2 products unch");
      run(store, "product add Total --price 15,50 --quantity 1207");
      String exported = run(store, "product export").out();
      Files.writeString(file, exported);

      run(store, "product restock Kite 5");
      run(store, "buy =1+1 2");
      run(store, "product retire Kite");
      run(store, "product retire Total");
      assertThat(run(store, "product import --dry-run --reopen " + file).out())
          .containsPattern("Kite +sell again +1205 at 12.50 +1200 at 12.50");
      assertThat(run(store, "product import " + file).err()).contains("stay retired");
      assertThat(store.quantities()).isEqualTo(Map.of("=1+1", 5L));
      assertThat(run(store, "product import --reopen " + file).err())
          .contains("'=1+1' has 5, not the file's 7", "--set-quantities");
      assertThat(store.quantities()).isEqualTo(Map.of("Kite", 1200L, "=1+1", 5L, "Total", 1207L));
      run(store, "product import --set-quantities " + file);
      assertThat(run(store, "product export").out()).isEqualTo(exported);

      Files.writeString(file, "name,price,quantity\nSand,1,2500000000\n");
      run(store, "product import " + file);
      assertThat(store.quantities()).containsEntry("Sand", 2_500_000_000L);
      Files.writeString(file, "name,price,quantity,restock\nStalls,20,10,never\n");
      run(store, "product import " + file);
      String checkout = run(store, "checkout create Stalls 4 -q").out().strip();
      assertThat(run(store, "product import --set-quantities " + file).err())
          .contains("'Stalls' has 4 reserved, so 6 can be bought");
      run(store, "checkout release " + checkout);
      assertThat(store.quantities()).containsEntry("Stalls", 10L);
      run(store, "product retire Stalls");
      run(store, "product add Stalls --price 20 --quantity 5");
      assertThat(store.quantities()).containsEntry("Stalls", 5L);
      assertThat(store.toyctl().run("product", "price", "Kite", "1e999999999").err())
          .contains("price must be from 0 to 10000000");

      String event =
          "name,is_pool,price,quantity,uses,closes_at\nBarn,yes,,%d,,none\nSeat,no,20,500,Barn,\n";
      run(store, "product import " + Files.writeString(file, event.formatted(10)));
      run(store, "buy Seat 8");
      run(store, "pool set Barn --closes-at now");
      Files.writeString(file, event.formatted(12));
      assertThat(store.toyctl().run("product", "import", "--set-totals", file.toString()).err())
          .contains("'Barn' closed at", "--reopen");
      run(store, "product import --set-totals --reopen " + file);
      run(store, "buy Seat 4");
      assertThat(store.quantities()).containsEntry("Seat", 0L);
      assertThat(run(store, "product set Seat --uses Barn=13 --allow-oversell").err())
          .contains("'Seat' needs 13 units of 'Barn'");
      assertThat(store.toyctl().run("product", "set", "Seat", "--uses", "none").exitedWith(1).err())
          .contains("'Barn'", "--allow-oversell");
      run(store, "product set Seat --uses Barn --allow-oversell");
      run(
          store,
          "product import --allow-oversell "
              + Files.writeString(file, "name,price,quantity,uses\nSeat,20,500,none\n"));
      assertThat(store.quantities()).containsEntry("Seat", 488L);
      store.assertExact();
    }
  }
}
