package io.gofka.system.reactive;

import static io.gofka.client.Position.earliest;
import static io.gofka.client.Position.latest;
import static io.gofka.support.Hang.LIMIT;
import static io.opentelemetry.api.common.AttributeKey.longKey;
import static io.opentelemetry.api.common.AttributeKey.stringKey;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.ConfigResource;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.Header;
import io.gofka.client.KafkaRecord;
import io.gofka.client.MicrometerMetrics;
import io.gofka.client.OpenTelemetryTracing;
import io.gofka.client.Topic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.Streams;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.gofka.testing.GofkaCluster;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.api.baggage.propagation.W3CBaggagePropagator;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.context.propagation.TextMapPropagator;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Client and Streams with a registry for Prometheus and the SDK of OpenTelemetry. */
@InLongRuns
class InstrumentationIT {
  private static final String TRACE = "1234567890abcdef1234567890abcdef";
  private static final String PARENT = "00000000000000aa";
  private static final String TRACEPARENT = "00-" + TRACE + "-" + PARENT + "-01";
  private static GofkaCluster cluster;

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT).throwExceptionOnRegistrationFailure();
  private final InMemorySpanExporter exporter = InMemorySpanExporter.create();
  private final OpenTelemetry otel = sdk(SimpleSpanProcessor.create(exporter));
  private final Gofka kafka = connect(registry, otel);
  private final Topic<String, String> in = Topic.ofStrings(cluster.createTopic(1));
  private final Topic<String, String> out = Topic.ofStrings(cluster.createTopic(1));
  private final String group = "of-" + in.name();

  @BeforeAll
  static void start() {
    cluster = GofkaCluster.start();
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void closedClientLeavesNoMeter() {
    kafka.close();
    assertEquals(List.of(), registry.getMeters().stream().map(Meter::getId).toList());
  }

  @Test
  void traceOfKafkasProducerReachesKafkasConsumerThroughAHandlerThatForwardsOnAnotherThread()
      throws Exception {
    Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrap());
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      var record = new ProducerRecord<>(in.name(), "k", "v");
      Map.of("traceparent", TRACEPARENT, "tracestate", "shop=7", "baggage", "tenant=ann")
          .forEach((name, text) -> record.headers().add(name, text.getBytes(UTF_8)));
      producer.send(record).get();
    }
    var tenant = new CompletableFuture<String>();
    kafka
        .consume(in)
        .group(group, earliest())
        .start(
            record -> {
              tenant.complete(Baggage.current().getEntryValue("tenant"));
              return Uni.createFrom()
                  .item(out.record("k", "w").headers(record.headers()))
                  .onItem()
                  .delayIt()
                  .by(Duration.ofMillis(1))
                  .chain(kafka::send);
            });

    SpanData process = span("process " + in.name());
    SpanData send = span("send " + out.name());
    assertEquals("ann", tenant.get());
    assertEquals(List.of(TRACE, PARENT), List.of(process.getTraceId(), process.getParentSpanId()));
    assertEquals(process.getSpanId(), send.getParentSpanId());
    assertTrue(process.getEndEpochNanos() >= send.getEndEpochNanos());
    assertEquals(SpanKind.CONSUMER, process.getKind());
    assertEquals(SpanKind.PRODUCER, send.getKind());
    assertEquals(group, process.getAttributes().get(stringKey("messaging.consumer.group.name")));
    assertEquals(0, send.getAttributes().get(longKey("messaging.kafka.offset")));
    try (var consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(Set.of(new TopicPartition(out.name(), 0)));
      consumer.seek(new TopicPartition(out.name(), 0), 0);
      ConsumerRecord<String, String> read = consumer.poll(LIMIT).iterator().next();
      assertEquals(
          List.of("baggage tenant=ann", "traceparent " + traceparent(send), "tracestate shop=7"),
          Arrays.stream(read.headers().toArray())
              .map(header -> header.key() + " " + new String(header.value(), UTF_8))
              .sorted()
              .toList());
    }
  }

  @Test
  void everyKindOfSendIsAChildOfTheSpanAtItsSubscription() {
    Uni<?> sends =
        kafka
            .send(in.record("a", "1"))
            .chain(() -> kafka.sendAll(Multi.createFrom().item(in.record("b", "2"))).toUni())
            .invoke(() -> kafka.sendAndForget(in.record("c", "3")))
            .chain(() -> kafka.transaction(group, tx -> tx.send(out.record("d", "4"))))
            .chain(() -> kafka.send(in.record("e", "5")));

    String request = inSpan(() -> sends.await().atMost(LIMIT));

    assertEquals(List.of(request, request, request, request), parentsOf("send " + in.name(), 4));
    assertEquals(request, span("transaction").getParentSpanId());
    assertEquals(span("transaction").getSpanId(), span("send " + out.name()).getParentSpanId());
    assertEquals(4, value("gofka.client.send.records", "topic", in.name()));
    assertEquals(8, value("gofka.client.send.bytes", "topic", in.name()));
    assertEquals(
        4, registry.get("gofka.client.send.duration").tag("topic", in.name()).timer().count());
    assertEquals(0, value("gofka.client.buffer.used.bytes"));
    assertEquals(2 * 32 * 1024 * 1024, value("gofka.client.buffer.limit.bytes"));
    assertTrue(value("gofka.client.connections.open") >= 2);
    assertEquals(4, read(in, 4).size());
    assertEquals(8, value("gofka.client.read.bytes", "topic", in.name()));
  }

  @Test
  void failedSendsAreCountedAndTheirSpansHaveTheError() {
    Codec<String> broken = Codec.string().map(text -> text, text -> text.substring(9));
    for (var record :
        List.of(
            in.record("large", "v".repeat(2_000_000)),
            in.record("no such partition", "v").partition(7),
            Topic.of(in.name(), broken, broken).record("k", "v"))) {
      assertThrows(GofkaException.class, () -> kafka.send(record).await().atMost(LIMIT));
    }

    assertEquals(3, value("gofka.client.send.failures", "topic", in.name()));
    assertEquals(0, value("gofka.client.send.records", "topic", in.name()));
    for (SpanData send : spans("send " + in.name(), 3)) {
      assertEquals(StatusCode.ERROR, send.getStatus().getStatusCode());
    }
  }

  @Test
  void eachTryOfABlockingHandlerHasASpanAndTheDeadLetterStaysInTheTrace() {
    cluster.send(in.name(), "k", "v", Map.of("traceparent", TRACEPARENT));
    List<String> current = new CopyOnWriteArrayList<>();
    kafka
        .consume(in)
        .group(group, earliest())
        .onFailure(FailurePolicy.deadLetter(out.name()).retries(1))
        .startBlocking(
            record -> {
              current.add(Span.current().getSpanContext().getSpanId());
              throw new IllegalStateException("no stock");
            });

    KafkaRecord<String, String> letter = read(out, 1).get(0);

    List<SpanData> tries = spans("process " + in.name(), 2);
    assertEquals(current, tries.stream().map(SpanData::getSpanId).toList());
    assertEquals(
        "java.lang.IllegalStateException",
        tries.get(0).getAttributes().get(stringKey("error.type")));
    assertEquals("exception", tries.get(0).getEvents().get(0).getName());
    assertEquals(List.of(traceparent(span("send " + out.name()))), traceparents(letter));
    assertEquals(TRACE, span("send " + out.name()).getTraceId());
    Map.of("records", 2, "failures", 2, "retries", 1, "dead.letters", 1, "rebalances", 1)
        .forEach(
            (name, count) ->
                assertEquals((int) count, value("gofka.client.consumer." + name), name));
  }

  @Test
  void batchInATransactionLinksToItsRecordsAndMalformedHeadersCostNone() {
    Map<String, byte[]> withoutValue = new HashMap<>();
    withoutValue.put("traceparent", null);
    cluster.sendBytes(in.name(), null, new byte[1], withoutValue);
    cluster.sendBytes(in.name(), null, new byte[1], Map.of("traceparent", new byte[] {-1, 0}));
    cluster.send(in.name(), "k", "v", Map.of("traceparent", TRACEPARENT, "baggage", "%=;=,%z"));
    kafka
        .consume(in)
        .group(group, earliest())
        .batches(3, LIMIT)
        .startTransactional((batch, tx) -> tx.send(out.record("size", "" + batch.size())));

    assertEquals("3", read(out, 1).get(0).value());

    SpanData batch = span("process " + in.name());
    assertEquals(
        List.of(PARENT),
        batch.getLinks().stream().map(link -> link.getSpanContext().getSpanId()).toList());
    assertNotEquals(TRACE, batch.getTraceId());
    assertEquals(batch.getSpanId(), span("send " + out.name()).getParentSpanId());
  }

  @Test
  void spanOfADeliveryOfAQueueEndsWithItsAcknowledgement() {
    cluster.send(in.name(), "k", "v", Map.of("traceparent", TRACEPARENT));
    kafka
        .admin()
        .ensureSettings(ConfigResource.group(group), Map.of("share.auto.offset.reset", "earliest"))
        .await()
        .atMost(LIMIT);
    var current = new CompletableFuture<String>();
    var reject = new CompletableFuture<Runnable>();
    kafka.consume(in).queue(group).stream()
        .subscribe()
        .with(
            delivery -> {
              current.complete(Span.current().getSpanContext().getSpanId());
              reject.complete(delivery::reject);
            });

    Await.until("a delivery", reject::isDone);
    assertEquals(List.of(), exporter.getFinishedSpanItems());
    reject.join().run();

    assertEquals(current.join(), span("process " + in.name()).getSpanId());
    assertEquals(PARENT, span("process " + in.name()).getParentSpanId());
    assertEquals(1, value("gofka.client.consumer.skipped"));
  }

  @Test
  void consumersOfTwoClientsShareMetersAndTakeTheirOwnAway() {
    List.of("1", "2", "3").forEach(value -> cluster.send(in.name(), "k", value));
    var released = new CompletableFuture<Void>();
    var stuck =
        kafka
            .consume(in)
            .group(group, earliest())
            .start(
                record ->
                    record.offset() == 0
                        ? Uni.createFrom().voidItem()
                        : Uni.createFrom().completionStage(released));
    String lag =
        "gofka_client_consumer_lag{client=\"shop\",group=\"%s\",partition=\"0\",topic=\"%s\"} 2.0"
            .formatted(group, in.name());
    try (Gofka second = connect(registry, otel)) {
      second.consume(out).group("other-" + group, latest()).startBlocking(record -> {});
      Await.until(registry::scrape, () -> registry.scrape().contains(lag));
      assertEquals(2 * 32 * 1024 * 1024, value("gofka.client.buffer.limit.bytes"));
    } finally {
      released.complete(null);
    }
    assertEquals(32 * 1024 * 1024, value("gofka.client.buffer.limit.bytes"));
    assertFalse(registry.scrape().contains("other-"));
    assertTrue(registry.scrape().contains("gofka_client_consumer_records_total{"));

    stuck.close();

    assertFalse(registry.scrape().contains("gofka_client_consumer"), registry.scrape());
  }

  @Test
  void streamsCarriesTheTraceThroughCallsRepartitioningAndState() {
    cluster.send(in.name(), "k", "word", Map.of("traceparent", TRACEPARENT));
    var inCall = new CompletableFuture<String>();
    var app = Streams.named(group);
    app.stream(in)
        .mapAsync(
            1,
            word -> {
              inCall.complete(Span.current().getSpanContext().getSpanId());
              return Uni.createFrom().item(word);
            })
        .withCodec(Codec.string())
        .keyBy("words", word -> word, Codec.string())
        .aggregate("counts", Aggregate.count())
        .map(Object::toString, Codec.string())
        .to(out);
    try (var running = app.on(kafka).start()) {
      List<String> carried = traceparents(read(out, 1).get(0));

      Map<String, SpanData> byId =
          exporter.getFinishedSpanItems().stream()
              .collect(Collectors.toMap(SpanData::getSpanId, span -> span));
      List<String> ancestors = new ArrayList<>();
      assertEquals(1, carried.size());
      for (String id = carried.get(0).split("-", -1)[2];
          !id.equals(PARENT);
          id = byId.get(id).getParentSpanId()) {
        ancestors.add(byId.get(id).getName().replaceAll(" .*words.*", " words"));
      }
      assertEquals(List.of("process words", "mapAsync result", "process " + in.name()), ancestors);
      assertEquals(inCall.join(), span("mapAsync").getSpanId());
      // The instance sets its meters one after the other.
      awaitValue(2, "gofka.streams.processed");
      awaitValue(running.status().tasks().size(), "gofka.streams.tasks", "phase", "running");
      awaitValue(0, "gofka.streams.lag", "task", in.name() + "-0");
    }
    assertFalse(registry.scrape().contains("gofka_streams"));
  }

  @Test
  void registryAndSpanProcessorThatThrowCostNoRecord() {
    var refusing = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    refusing.config().meterFilter(failingAt(MeterFilter.class, "map"));
    for (String method : List.of("onStart", "onEnd")) {
      try (Gofka client = connect(refusing, sdk(failingAt(SpanProcessor.class, method)))) {
        client.send(in.record(method, "v")).await().atMost(LIMIT);
        client
            .consume(in)
            .group(group, earliest())
            .start(record -> client.send(out.record(record.key(), "v")));
        cluster.awaitConsumed(group, in.name());
      }
    }

    assertEquals(List.of("onStart", "onEnd"), read(out, 2).stream().map(KafkaRecord::key).toList());
  }

  private static <T> T failingAt(Class<T> type, String name) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              if (method.getName().equals(name)) {
                throw new IllegalStateException(name + " is broken");
              }
              return method.getReturnType() == boolean.class ? true : null;
            }));
  }

  private static OpenTelemetry sdk(SpanProcessor processor) {
    return OpenTelemetrySdk.builder()
        .setTracerProvider(SdkTracerProvider.builder().addSpanProcessor(processor).build())
        .setPropagators(
            ContextPropagators.create(
                TextMapPropagator.composite(
                    W3CTraceContextPropagator.getInstance(), W3CBaggagePropagator.getInstance())))
        .build();
  }

  private static Gofka connect(MeterRegistry registry, OpenTelemetry otel) {
    return Gofka.builder(cluster.bootstrap())
        .properties(Map.of("client.id", "shop"))
        .instrument(MicrometerMetrics.of(registry))
        .instrument(OpenTelemetryTracing.of(otel))
        .connect();
  }

  /** Returns the id of the span. */
  private String inSpan(Runnable work) {
    Span span = otel.getTracer("test").spanBuilder("request").startSpan();
    Context.root().with(span).wrap(work).run();
    return span.getSpanContext().getSpanId();
  }

  private List<KafkaRecord<String, String>> read(Topic<String, String> topic, int count) {
    return kafka
        .read(topic, earliest())
        .select()
        .first(count)
        .collect()
        .asList()
        .await()
        .atMost(LIMIT);
  }

  private long value(String meter, String... tags) {
    return (long) registry.get(meter).tags(tags).meter().measure().iterator().next().getValue();
  }

  private void awaitValue(long expected, String meter, String... tags) {
    Await.until(
        registry::scrape,
        () -> registry.find(meter).tags(tags).meter() != null && value(meter, tags) == expected);
  }

  private SpanData span(String name) {
    return spans(name, 1).get(0);
  }

  private List<SpanData> spans(String name, int count) {
    Supplier<List<SpanData>> ended =
        () ->
            exporter.getFinishedSpanItems().stream()
                .filter(span -> span.getName().equals(name))
                .toList();
    Await.until(count + " spans " + name, () -> ended.get().size() == count);
    return ended.get();
  }

  private List<String> parentsOf(String name, int count) {
    return spans(name, count).stream().map(SpanData::getParentSpanId).toList();
  }

  private static String traceparent(SpanData span) {
    return "00-" + span.getTraceId() + "-" + span.getSpanId() + "-01";
  }

  private static List<String> traceparents(KafkaRecord<?, ?> record) {
    return record.headers().stream()
        .filter(header -> header.name().equals("traceparent"))
        .map(Header::value)
        .map(bytes -> new String(bytes, UTF_8))
        .toList();
  }
}
