package io.gofka.system.schema;

import static io.gofka.client.Position.earliest;
import static io.gofka.client.Position.latest;
import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.DynamicMessage;
import io.gofka.client.*;
import io.gofka.client.CodecContext;
import io.gofka.client.connection.VertxContext;
import io.gofka.client.registry.Parcel;
import io.gofka.client.value.CodecWaits;
import io.gofka.schema.RegistryException;
import io.gofka.schema.SchemaType;
import io.gofka.schema.language.SchemaSource;
import io.gofka.schema.protobuf.OrderFile;
import io.gofka.schema.protobuf.ProtobufSchema;
import io.gofka.schema.rest.RegistryAddress;
import io.gofka.schema.rest.RemoteRegistry;
import io.gofka.schema.rest.RestApi;
import io.gofka.streams.Aggregate;
import io.gofka.streams.Streams;
import io.gofka.system.process.Await;
import io.gofka.system.process.WatchedVertx;
import io.gofka.testing.GofkaCluster;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.Json;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The codecs for schemas with a node's registry, which they reach through a gate. */
class SchemaCodecsIT {

  @RegisterExtension static final WatchedVertx WATCHED = new WatchedVertx();

  private static GofkaCluster cluster;
  private static Gofka kafka;
  private static RemoteRegistry ofNode;
  private static String gateUrl;

  /** Requests wait for it, and are refused if it fails. */
  private static volatile Future<Void> gate = Future.succeededFuture();

  private final List<SchemaRegistry> handles = new ArrayList<>();

  @BeforeAll
  static void start() {
    cluster = GofkaCluster.start();
    kafka = Gofka.builder(cluster.bootstrap()).vertx(WATCHED.vertx()).connect();
    ofNode = new RemoteRegistry(WATCHED.vertx(), RegistryAddress.of(cluster.registryUrl()));
    var server = WATCHED.vertx().createHttpServer().requestHandler(SchemaCodecsIT::passOn);
    gateUrl = "http://127.0.0.1:" + server.listen(0, "127.0.0.1").await().actualPort();
  }

  private static void passOn(HttpServerRequest request) {
    request
        .body()
        .compose(body -> gate.map(body))
        .compose(
            body ->
                RestApi.answer(
                    WATCHED.vertx(), ofNode, request.method().name(), request.uri(), body, false))
        .onSuccess(json -> request.response().end(Json.encode(json)))
        .onFailure(
            failure -> {
              var refusal = (RegistryException) failure;
              request
                  .response()
                  .setStatusCode(refusal.status())
                  .end(RestApi.error(refusal).encode());
            });
  }

  @AfterEach
  void openGate() {
    gate = Future.succeededFuture();
    handles.forEach(SchemaRegistry::close);
  }

  @AfterAll
  static void stop() {
    kafka.close();
    cluster.close();
  }

  /** One that knows nothing yet. */
  private SchemaRegistry registry() {
    handles.add(SchemaRegistry.at(gateUrl).timeout(LIMIT));
    return handles.get(handles.size() - 1);
  }

  private Topic<String, Parcel> parcels(String topic) {
    return Topic.of(topic, Codec.string(), AvroCodec.of(registry(), Parcel.class));
  }

  private static Parcel parcel(int number) {
    return new Parcel("p-" + number, LocalDate.EPOCH);
  }

  private static String idOf(KafkaRecord<?, Parcel> record) {
    return record.value().get("id").toString();
  }

  private static <T> CompletableFuture<T> onEventLoop(Supplier<Uni<T>> work) {
    return Uni.createFrom()
        .deferred(work::get)
        .runSubscriptionOn(task -> WATCHED.vertx().runOnContext(v -> task.run()))
        .subscribeAsCompletionStage();
  }

  private static <T> T result(CompletableFuture<T> future) throws Exception {
    return future.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  @Test
  void sendsWaitForTheIdInTheirOrderAndHoldUpNoOtherTopic() throws Exception {
    var topic = parcels(cluster.createTopic(1));
    Promise<Void> opened = Promise.promise();
    gate = opened.future();
    Parcel reused = parcel(0);
    for (int number = 0; number < 3; number++) {
      reused.put(0, "p-" + number);
      kafka.sendAndForget(topic.record("k", reused));
    }
    var deletion = kafka.send(topic.tombstone("k")).subscribeAsCompletionStage();
    kafka.send(Topic.ofStrings(cluster.createTopic(1)).record("other")).await().atMost(LIMIT);
    assertFalse(deletion.isDone());
    opened.complete();
    assertEquals(3, result(deletion).offset());

    List<String> ids = List.of("p-0", "p-1", "p-2");
    var read = kafka.read(parcels(topic.name()), earliest(), latest()).select().first(3);
    assertEquals(ids, result(onEventLoop(() -> read.map(SchemaCodecsIT::idOf).collect().asList())));
    var stream = kafka.consume(parcels(topic.name())).group("by-hand", earliest()).stream();
    assertEquals(
        ids,
        result(
            onEventLoop(
                () ->
                    stream
                        .select()
                        .first(3)
                        .invoke(Delivery::ack)
                        .map(one -> idOf(one.item()))
                        .collect()
                        .asList())));
  }

  @Test
  void absentRegistryMakesNoDeadLetterButAnUnknownIdDoes() {
    String name = cluster.createTopic(1);
    String dead = cluster.createTopic(1);
    var raw = Topic.of(name, Codec.bytes(), Codec.bytes());
    var written = parcels(name);
    kafka
        .transaction(
            "sender",
            tx ->
                tx.sendAll(
                        Multi.createFrom()
                            .items(
                                written.record(parcel(1)),
                                raw.record(new byte[] {0, 0, 0, 9, 9}),
                                written.record(parcel(2))))
                    .collect()
                    .last())
        .await()
        .atMost(LIMIT);
    gate = Future.failedFuture(new RegistryException(RegistryException.NOT_LOGGED_IN, "who?"));
    assertThrows(
        GofkaException.Unavailable.class,
        () -> kafka.send(parcels(name).record(parcel(3))).await().atMost(LIMIT));

    gate = Future.failedFuture(new RegistryException(RegistryException.UNREACHABLE, "away"));
    handles.add(SchemaRegistry.at(gateUrl).timeout(Duration.ofMillis(500)));
    var impatient = AvroCodec.of(handles.get(handles.size() - 1), Parcel.class);
    List<String> handled = new CopyOnWriteArrayList<>();
    var consumer =
        kafka
            .consume(Topic.of(name, Codec.string(), impatient))
            .group("handlers", earliest())
            .onFailure(FailurePolicy.deadLetter(dead).retries(0))
            .onEvent(
                event -> {
                  if (event instanceof ConsumerEvent.Failed) {
                    gate = Future.succeededFuture();
                  }
                })
            .start(record -> Uni.createFrom().item(handled.add(idOf(record))));
    Await.until("both parcels are handled", () -> handled.size() == 2);
    consumer.close();
    assertEquals(List.of("p-1", "p-2"), handled);
    assertEquals(1, cluster.records(dead).size());
  }

  @Test
  void subjectDecidesWhatMayBeWritten() {
    String name = cluster.createTopic(1);
    var generic = AvroCodec.generic(registry());
    var fields = SchemaBuilder.record(Parcel.class.getName()).fields();
    GenericRecord older =
        new GenericRecordBuilder(fields.requiredString("id").endRecord()).set("id", "old").build();
    GenericRecord other =
        new GenericRecordBuilder(SchemaBuilder.record("Other").fields().endRecord()).build();
    kafka.send(parcels(name).record(parcel(1))).await().atMost(LIMIT);

    assertBadData("doesn't have", () -> send(name, generic.withoutRegistering(), older));
    assertBadData("is refused", () -> send(name, generic, other));
    send(name, generic.useLatest(), older);
    send(name, generic.subjects(SchemaCodec.Subjects.TOPIC_AND_RECORD), other);

    assertEquals(
        List.of(name + "-Other", name + "-value"), ofNode.subjects(name + "-", false).await());
    assertEquals(List.of(1), ofNode.versions(name + "-value", false).await());
    var read = kafka.read(Topic.of(name, Codec.string(), generic), 0, Position.offset(1), latest());
    assertEquals(1, read.toUni().await().atMost(LIMIT).value().get("day"));
  }

  private static <T> void send(String topic, Codec<T> codec, T value) {
    kafka.send(Topic.of(topic, Codec.string(), codec).record(value)).await().atMost(LIMIT);
  }

  private static void assertBadData(String part, Runnable call) {
    String message = assertThrows(GofkaException.BadData.class, call::run).getMessage();
    assertTrue(message.contains(part), message);
  }

  @Test
  void codecAroundOneThatWaitsGetsItsFinalBytes() throws Exception {
    Codec<Parcel> inner = AvroCodec.of(registry(), Parcel.class);
    Codec<Parcel> base64 =
        new Codec<>() {
          @Override
          public byte[] encode(Parcel value) {
            throw new AssertionError("it gets no context");
          }

          @Override
          public byte[] encodeFor(CodecContext context, Parcel value) {
            return Base64.getEncoder().encode(inner.encodeFor(context, value));
          }

          @Override
          public Parcel decode(byte[] bytes) {
            return inner.decode(Base64.getDecoder().decode(bytes));
          }
        };
    var topic = Topic.of(cluster.createTopic(1), Codec.string(), base64);
    result(onEventLoop(() -> kafka.send(topic.record(parcel(1)))));
    assertEquals("p-1", idOf(kafka.read(topic, earliest()).toUni().await().atMost(LIMIT)));
  }

  @Test
  void queryOnAnEventLoopIsRepeatedThereWhenItsSchemaHasCome() throws Exception {
    byte[] stored =
        AvroCodec.of(registry(), String.class).encodeFor(CodecContext.ofKey("asked"), "k");
    Codec<String> fresh = AvroCodec.of(registry(), String.class);
    Promise<Void> opened = Promise.promise();
    gate = opened.future();
    Uni<String> query =
        Uni.createFrom()
            .item(() -> fresh.decode(stored) + " " + Context.isOnEventLoopThread())
            .onFailure(GofkaException.Unavailable.class)
            .invoke(() -> opened.complete());
    assertEquals(
        "k true",
        result(
            onEventLoop(
                () ->
                    CodecWaits.repeating(query, () -> new VertxContext(Vertx.currentContext())))));
  }

  @Test
  void importsOfProtobufBecomeReferences() {
    String money = "syntax = 'proto3'; package shop; message Money { int64 cents = 1; }";
    String bill =
        "syntax = 'proto3'; import 'shop/money.proto'; import 'google/protobuf/timestamp.proto';"
            + " message Bill { shop.Money sum = 1; google.protobuf.Timestamp at = 2; string id = 3; }";
    var imports = List.of(new SchemaSource.Named("shop/money.proto", money));
    var type =
        new ProtobufSchema(new SchemaSource(SchemaType.PROTOBUF, bill, imports))
            .file()
            .findMessageTypeByName("Bill");
    String name = cluster.createTopic(1);
    var message = DynamicMessage.newBuilder(type).setField(type.findFieldByName("id"), "b").build();
    send(name, ProtobufCodec.dynamic(registry()), message);

    assertEquals(List.of("shop/money.proto"), ofNode.subjects("shop/", false).await());
    var bills = Topic.of(name, Codec.string(), ProtobufCodec.dynamic(registry()));
    var read = kafka.read(bills, earliest()).map(record -> record.value().toString());
    assertEquals("id: \"b\"\n", read.toUni().await().atMost(LIMIT));
  }

  @Test
  void protobufMessageBehindAMapIsIndexedAsTheRegisteredTextCounts() {
    var type = OrderFile.descriptor().getMessageTypes().get(0).findNestedTypeByName("Cancelled");
    var cancelled = DynamicMessage.getDefaultInstance(type);
    var any = ProtobufCodec.dynamic(registry());
    var own = CodecContext.ofValue("own-form");
    byte[] counted = any.encodeFor(own, cancelled);
    assertEquals("040004", HexFormat.of().formatHex(counted).substring(10));
    assertEquals("Cancelled", any.decode(counted).getDescriptorForType().getName());

    var withMap = io.gofka.schema.Schema.of(SchemaType.PROTOBUF, OrderFile.WITH_MAP, List.of());
    ofNode
        .register("map-form-value", withMap, false, OptionalInt.empty(), OptionalInt.empty())
        .await();
    byte[] uncounted =
        any.withoutRegistering().encodeFor(CodecContext.ofValue("map-form"), cancelled);
    assertEquals("040002", HexFormat.of().formatHex(uncounted).substring(10));
    assertEquals(cancelled, ProtobufCodec.of(registry(), cancelled).decode(uncounted));
    String refusal = assertThrows(RuntimeException.class, () -> any.decode(uncounted)).getMessage();
    assertTrue(refusal.contains("Cancelled {\"reason\":\"\"} or shop.Order.Paid"), refusal);
  }

  @Test
  void streamsKeepsTheIdsOfKeysAndRegistersOnlyItsOwnSubjects() throws Exception {
    String name = cluster.createTopic(3);
    SchemaRegistry registry = registry();
    var topic =
        Topic.of(name, AvroCodec.of(registry, String.class), AvroCodec.of(registry, Parcel.class));
    var records =
        IntStream.range(0, 6).mapToObj(number -> topic.record("k" + number, parcel(number)));
    kafka.sendAll(Multi.createFrom().items(records)).collect().last().await().atMost(LIMIT);
    Streams app = Streams.named("post");
    var last = app.stream(topic).aggregate("last", Aggregate.<Parcel>last());
    try (var running = app.on(kafka).start()) {
      Await.until(
          "the state has all keys",
          () -> result(onEventLoop(() -> running.scan(last).collect().asList())).size() == 6);
      for (int number = 0; number < 6; number++) {
        var found = running.get(last, "k" + number);
        assertEquals(
            "p-" + number, result(onEventLoop(() -> found)).orElseThrow().get("id").toString());
      }
    }
    assertEquals(
        List.of("post.last.changelog-" + Parcel.class.getName()),
        ofNode.subjects("post.", false).await());
  }
}
