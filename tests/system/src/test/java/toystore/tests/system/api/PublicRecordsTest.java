package toystore.tests.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import toystore.client.Page;
import toystore.internal.codec.Json;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Draw;
import toystore.protocol.api.ExchangeRequest;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.Order;
import toystore.protocol.api.Refund;
import toystore.protocol.api.RefundRequest;
import toystore.protocol.api.SalesQuery;
import toystore.protocol.api.TicketEvent;

/** A shop can send and store the records of the Java client with its own mapper. */
class PublicRecordsTest {
  private static final Set<String> PACKAGES = Set.of("toystore.client", "toystore.protocol.api");

  private static final List<Class<?>> PUBLIC_TYPES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests()).importPackages(PACKAGES).stream()
              .filter(type -> PACKAGES.contains(type.getPackageName()))
              .<Class<?>>map(JavaClass::reflect)
              .filter(type -> Modifier.isPublic(type.getModifiers()))
              .toList();

  private static final Map<String, Class<? extends FeedEvent.Data>> EVENTS =
      Map.of(
          FeedEvent.ORDER_PLACED,
          Order.class,
          FeedEvent.ORDER_CANCELLED,
          Refund.class,
          FeedEvent.ORDER_REFUNDED,
          Refund.class,
          FeedEvent.TICKET_ADMITTED,
          TicketEvent.class,
          FeedEvent.TICKET_UNDONE,
          TicketEvent.class,
          FeedEvent.TICKET_REPLACED,
          TicketEvent.class,
          FeedEvent.POOL_DRAWN,
          Draw.class,
          "checkout.reserved",
          Checkout.class,
          "checkout.expired",
          Checkout.class,
          "checkout.paused",
          FeedEvent.Unknown.class);

  private static final Map<Class<?>, Object> VALUES =
      Map.of(
          String.class,
          "Zoë",
          boolean.class,
          true,
          Boolean.class,
          true,
          int.class,
          7,
          Integer.class,
          7,
          long.class,
          1_250L,
          Long.class,
          5_000_000_000L,
          BigDecimal.class,
          new BigDecimal("12345678901234567.50"),
          LocalDate.class,
          LocalDate.of(2030, 1, 31),
          ZoneId.class,
          ZoneId.of("Europe/Berlin"));

  private static final List<ShopMapper> MAPPERS = ShopMapper.all();

  /**
   * Makes up a value.
   *
   * @param whole whether the fields that may be null have values too
   */
  private static Object example(Type type, boolean whole) {
    return switch (type) {
      case ParameterizedType list when list.getRawType() == List.class ->
          List.of(example(list.getActualTypeArguments()[0], whole));
      case ParameterizedType map when map.getRawType() == Map.class ->
          Map.of("state", "paused", "lines", List.of(Map.of("quantity", 2)));
      case Class<?> known when VALUES.containsKey(known) -> VALUES.get(known);
      case Class<?> choice when choice.isEnum() -> List.of(choice.getEnumConstants()).getLast();
      case Class<?> event when event == FeedEvent.class -> event(FeedEvent.ORDER_PLACED, whole);
      case Class<?> record when record.isRecord() -> exampleRecord(record, whole);
      // This is the type variable of a Page, which a mapper reads as it finds it.
      case TypeVariable<?> _ -> "item";
      default -> throw new AssertionError("this test has no example of " + type);
    };
  }

  private static Object exampleRecord(Class<?> record, boolean whole) {
    List<Class<?>> types = new ArrayList<>();
    List<@Nullable Object> values = new ArrayList<>();
    for (RecordComponent field : record.getRecordComponents()) {
      boolean isLeftOut = !whole && field.getAnnotatedType().isAnnotationPresent(Nullable.class);
      types.add(field.getType());
      values.add(isLeftOut ? null : example(field.getGenericType(), whole));
    }
    try {
      return record.getConstructor(types.toArray(Class<?>[]::new)).newInstance(values.toArray());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this test has no example of " + record, e);
    }
  }

  private static FeedEvent event(String type, boolean whole) {
    Object data = example(EVENTS.getOrDefault(type, FeedEvent.Unknown.class), whole);
    return new FeedEvent("7", type, (FeedEvent.Data) data, whole ? "2030-01-31T09:00:00Z" : null);
  }

  @ParameterizedTest
  @FieldSource("MAPPERS")
  @DisplayName("Every public record and each kind of event comes back as it was written")
  void recordsSurvive(ShopMapper mapper) {
    List<Class<?>> records = PUBLIC_TYPES.stream().filter(Class::isRecord).toList();
    assertThat(records).contains(Basket.Line.class, FeedEvent.class, Page.class);
    assertThat(FeedEvent.Data.class.getPermittedSubclasses()).allMatch(EVENTS::containsValue);
    List<Object> examples = new ArrayList<>();
    for (boolean whole : List.of(true, false)) {
      records.forEach(record -> examples.add(example(record, whole)));
      EVENTS.keySet().forEach(type -> examples.add(event(type, whole)));
    }
    examples.add(new SalesQuery(SalesQuery.By.DAY, null, null, ZoneOffset.UTC));

    // The reader of an outbox can have another Jackson than its writer.
    for (ShopMapper reader : MAPPERS) {
      assertSoftly(softly -> {
        for (Object example : examples) {
          softly
              .assertThatCode(() ->
                  assertThat(reader.read(mapper.write(example), example.getClass()))
                      .isEqualTo(example))
              .as("%s, read by %s", example, reader)
              .doesNotThrowAnyException();
        }
      });
    }
  }

  @ParameterizedTest
  @FieldSource("MAPPERS")
  @DisplayName("A basket needs only its lines")
  void basketByHand(ShopMapper mapper) {
    String lines = "\"lines\":[{\"name\":\"Tux\",\"quantity\":2}]";
    Basket basket = Basket.of(new Basket.Line("Tux", 2));

    assertThat(mapper.read("{" + lines + "}", Basket.class)).isEqualTo(basket);
    assertThat(mapper.read("{" + lines + ",\"customer\":\"ada\",\"wait\":true}", Basket.class))
        .isEqualTo(basket.forCustomer("ada").waiting());
  }

  @ParameterizedTest
  @FieldSource("MAPPERS")
  @DisplayName("A missing flag never lets a request take a used ticket, or keep a buyer's money")
  void riskyFlagsAreRequired(ShopMapper mapper) {
    String refund = "{\"quantity\":1,\"restock\":true,\"%s\":true}";

    assertThatThrownBy(() -> mapper.read(refund.formatted("payBack"), RefundRequest.class))
        .hasMessageContaining("ifUnused");
    assertThatThrownBy(() -> mapper.read(refund.formatted("ifUnused"), RefundRequest.class))
        .hasMessageContaining("payBack");
    assertThatThrownBy(() -> mapper.read("{\"units\":[1],\"lines\":[]}", ExchangeRequest.class))
        .hasMessageContaining("ifUnused");
  }

  @Test
  @DisplayName("The store writes the type of an event once, and adds nothing to its data")
  void storeWritesEventsPlainly() {
    FeedEvent event = new FeedEvent("7", FeedEvent.POOL_DRAWN, new Draw("Hall", "ab", 2), null);

    assertThat(Json.toJson(event))
        .asString()
        .isEqualTo(
            "{'id':'7','type':'pool.drawn','data':{'name':'Hall','seed':'ab','entries':2}}"
                .replace('\'', '"'));
  }

  @Test
  @DisplayName("No public signature of the client has a type of Jackson")
  void jacksonStaysInside() {
    List<String> signatures = new ArrayList<>();
    for (Class<?> type : PUBLIC_TYPES) {
      signatures.add(type.toGenericString() + " extends " + type.getGenericSuperclass());
      Stream.of(type.getGenericInterfaces()).forEach(parent -> signatures.add(type + " " + parent));
      Stream.of(type.getFields()).map(Field::toGenericString).forEach(signatures::add);
      Stream.of(type.getMethods()).map(Method::toGenericString).forEach(signatures::add);
      Stream.of(type.getConstructors()).map(Constructor::toGenericString).forEach(signatures::add);
    }

    assertThat(signatures)
        .anyMatch(signature -> signature.contains("Feed.take"))
        .noneMatch(signature -> signature.contains("jackson"));
  }
}
