package io.gofka.schema;

import static io.gofka.schema.SchemaType.AVRO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ManualClock;
import io.gofka.node.TestVertx;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class SchemaCacheTest {
  private static final Vertx VERTX = TestVertx.create();

  private final SchemasInMemory stored = new SchemasInMemory();
  private final ManualClock clock = new ManualClock();
  private final SchemaCache cache = new SchemaCache(VERTX, stored.registry(), clock);

  @AfterAll
  static void close() {
    VERTX.close().await();
  }

  private int addRecord(String name, String... uses) {
    String fields =
        String.join(
            ",",
            List.of(uses).stream()
                .map("{\"name\":\"f%1$s\",\"type\":\"%1$s\"}"::formatted)
                .toList());
    return stored.add(
        name,
        AVRO,
        "{\"type\":\"record\",\"name\":\"%s\",\"fields\":[%s]}".formatted(name, fields),
        List.of(uses).stream().map(one -> new Reference(one, one, 1)).toArray(Reference[]::new));
  }

  private String refusal(int id) {
    return assertThrows(RegistryException.class, () -> cache.byId(id).await()).getMessage();
  }

  @Test
  void callersOfOneIdShareALookupAndEachReferenceIsFetchedOnce() {
    addRecord("Money");
    addRecord("Line", "Money");
    int id = addRecord("Order", "Line", "Money");
    Promise<Void> gate = Promise.promise();
    stored.gate = gate.future();

    var first = cache.byId(id);
    var second = cache.byId(id);
    assertEquals(Optional.empty(), cache.known(id));
    gate.complete();

    assertSame(first.await(), second.await());
    assertEquals(Optional.of("Order"), cache.known(id).orElseThrow().parsed().name());
    assertEquals(List.of("schema 3", "version Line", "version Money"), stored.calls);
  }

  @Test
  void cycleAndMissingReferenceAreRefusedByName() {
    int cycle = addRecord("A", "B");
    addRecord("B", "A");

    assertTrue(refusal(cycle).contains("\"B\", which refers to itself"), refusal(cycle));
    assertTrue(refusal(addRecord("C", "Gone")).contains("\"Gone\", which the registry doesn't"));
  }

  @Test
  void unknownIdIsRememberedOnlyBriefly() {
    refusal(1);
    addRecord("Late");
    refusal(1);
    clock.advance(Lookups.REFUSAL_MS);

    assertEquals(1, cache.byId(1).await().id());
    assertEquals(List.of("schema 1", "schema 1"), stored.calls);
  }

  @Test
  void answersThatWereUsedLastStayWhateverFails() {
    var lookups = new Lookups<Integer, Integer>(clock, Lookups.FOREVER, 2, answer -> 1);
    for (int key : List.of(1, 2, 1, 3)) {
      lookups.get(key, () -> Future.succeededFuture(key));
    }
    for (int key = 10; key <= 10 + Lookups.MAX_FAILURES; key++) {
      lookups.get(key, () -> Future.failedFuture("unknown"));
    }

    assertEquals(
        List.of(1, 3),
        List.of(1, 2, 3).stream().flatMap(key -> lookups.known(key).stream()).toList());
    assertTrue(lookups.get(10, () -> Future.succeededFuture(10)).succeeded());
  }
}
