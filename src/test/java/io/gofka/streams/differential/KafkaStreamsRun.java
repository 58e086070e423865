package io.gofka.streams.differential;

import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TopologyConfig;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;

/** Runs an application of Kafka Streams without caches, and with its stores in memory. */
record KafkaStreamsRun(Path folder) {
  List<Event> output(Consumer<StreamsBuilder> definition, List<String> topics, List<Event> input) {
    Properties settings = settings();
    var builder = new StreamsBuilder(new TopologyConfig(new StreamsConfig(settings)));
    definition.accept(builder);
    try (var driver = new TopologyTestDriver(builder.build(), settings)) {
      for (Event event : Event.closed(input, topics)) {
        driver
            .createInputTopic(event.topic(), new StringSerializer(), new StringSerializer())
            .pipeInput(event.key(), event.value(), event.timestampMs());
      }
      return driver
          .createOutputTopic(Event.OUT, new StringDeserializer(), new StringDeserializer())
          .readRecordsToList()
          .stream()
          .map(out -> new Event(Event.OUT, out.key(), out.value(), out.timestamp()))
          .filter(Event::counts)
          .toList();
    }
  }

  private Properties settings() {
    Properties settings = new Properties();
    settings.put("application.id", "app");
    settings.put("bootstrap.servers", "127.0.0.1:1"); // Required, and never used.
    settings.put("state.dir", folder.toString());
    settings.put("default.key.serde", Serdes.StringSerde.class);
    settings.put("default.value.serde", Serdes.StringSerde.class);
    settings.put(
        "dsl.store.suppliers.class", BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
    settings.put("statestore.cache.max.bytes", 0);
    settings.put("__emit.interval.ms.kstreams.outer.join.spurious.results.fix__", 0L);
    return settings;
  }
}
