package io.gofka.client.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.gofka.client.Codec;
import io.gofka.client.GofkaException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** What Jackson 2 and 3 make of JSON that lacks a primitive. */
@ParameterizedClass
@ValueSource(ints = {2, 3})
class MissingPrimitivesTest {
  record Order(String id, long cents) {}

  record Boxed(Long cents, Integer pieces, Boolean paid, List<Long> ids) {}

  record Basket(List<Order> orders, boolean paid, double weight) {}

  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  record Sparse(String id, long cents) {}

  record Partly(
      @JsonIgnore int cached, @JsonInclude(JsonInclude.Include.NON_DEFAULT) long cents, int id) {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
  @JsonSubTypes(@JsonSubTypes.Type(value = Refund.class, name = "refund"))
  interface Event {}

  static final class Refund implements Event {
    public long cents;
  }

  static final class Bill {
    public int copies = 1;
    public Bill previous;

    @JsonAlias("amount")
    private long cents;

    public long getCents() {
      return cents;
    }

    public void setCents(long cents) {
      this.cents = cents;
    }

    public boolean isLarge() {
      return cents > 1_000;
    }
  }

  static final class Letter {
    @JsonUnwrapped public Bill bill;
  }

  private final int jackson;

  MissingPrimitivesTest(int jackson) {
    this.jackson = jackson;
  }

  private <T> Codec<T> codec(Class<T> type) {
    return jackson == 2 ? Codec.json(type) : new Jackson3Codec<>(type);
  }

  private <T> T read(Class<T> type, String json) {
    byte[] value = json.replace('\'', '"').getBytes(UTF_8);
    var stored = new StoredRecord("orders", 0, 0, 0, null, value, List.of());
    return new TypedRecord<>(stored, Codec.string(), codec(type)).value();
  }

  private void assertLacks(String field, Class<?> type, String json) {
    String message =
        assertThrows(GofkaException.BadData.class, () -> read(type, json), json).getMessage();
    assertTrue(
        message.contains("\"" + field + "\" is missing or null. If it is optional"), message);
  }

  @Test
  void recordThatLacksAPrimitiveIsBadData() {
    assertLacks("cents", Order.class, "{'id':'o-1'}");
    assertLacks("cents", Order.class, "{'cents':null}");
    assertLacks("cents", Basket.class, "{'orders':[{}],'paid':true,'weight':1}");
    assertLacks("paid", Basket.class, "{'weight':1}");
    assertLacks("weight", Basket.class, "{'paid':false}");
    assertEquals(new Order(null, 0), read(Order.class, "{'cents':0}"));
  }

  @Test
  void emptyTextIsNoZero() {
    assertLacks("cents", Order.class, "{'cents':''}");
    assertLacks("cents", Order.class, "{'cents':'null'}");
    assertEquals(new Order(null, 5), read(Order.class, "{'cents':'5'}"));
  }

  @Test
  void boxedTypesAreOptional() {
    assertEquals(new Boxed(null, null, null, null), read(Boxed.class, "{'cents':null}"));
    assertEquals(Arrays.asList(1L, null), read(Boxed.class, "{'ids':[1,null]}").ids());
  }

  @Test
  void classWithFieldsOrSettersThatLacksAPrimitiveIsBadData() {
    assertLacks("cents", Bill.class, "{}");
    assertLacks("cents", Bill.class, "{'cents':null}");
    assertLacks("cents", Bill.class, "{'previous':{'cents':5}}");
    assertLacks("cents", Bill.class, "{'cents':5,'previous':{}}");
    assertLacks("cents", Event.class, "{'kind':'refund'}");
    assertEquals(0, read(Bill.class, "{'previous':{'cents':5},'amount':0}").getCents());
    assertEquals(0, ((Refund) read(Event.class, "{'cents':0,'kind':'refund'}")).cents);
    assertEquals(7, read(Letter.class, "{'cents':7}").bill.getCents());
  }

  @Test
  void defaultOfTheClassCounts() {
    assertEquals(1, read(Bill.class, "{'cents':5}").copies);
  }

  @Test
  void whatAClassLeavesOutIsReadAgain() {
    var sparse = new Sparse("o-1", 0);
    var partly = new Partly(0, 0, 7);

    assertEquals(sparse, codec(Sparse.class).decode(codec(Sparse.class).encode(sparse)));
    assertEquals(partly, read(Partly.class, "{'id':7}"));
    assertLacks("id", Partly.class, "{}");
  }

  @Test
  void storedValueReadsItAsZero() {
    for (String json : List.of("{}", "{'cents':null}")) {
      assertEquals(new Order(null, 0), MissingPrimitives.asZero(() -> read(Order.class, json)));
      assertEquals(0, MissingPrimitives.asZero(() -> read(Bill.class, json)).getCents());
    }
  }
}
