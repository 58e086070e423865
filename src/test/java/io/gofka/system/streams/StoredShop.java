package io.gofka.system.streams;

import static io.gofka.client.Position.earliest;
import static io.gofka.client.Position.latest;
import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.streams.InstanceProcess.topic;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.KafkaRecord;
import io.gofka.client.NewRecord;
import io.gofka.streams.KeyContext;
import io.gofka.streams.Streams;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The application whose state {@link StoredStateIT} opens, and a client of its topics. */
record StoredShop(Gofka kafka, String name) {
  /** A processor drops this key, which comes in both partitions of {@code events}. */
  static final String HEARTBEAT = "heartbeat";

  private static final Instant START = Instant.parse("2024-01-01T00:00:00Z");

  /** The shop of {@link ReleaseUpgradeIT}, and a processor that numbers the events of each key. */
  Streams describe() {
    Streams app = Streams.named(name);
    app.idleAfter(Duration.ofDays(36_500)); // Windows stay open, however old the sample is.
    InstanceProcess.describeShop(app, name);
    app.stream(topic(name, "events"))
        .<Long, String>process("numbers", Codec.int64(), StoredShop::number)
        .to(topic(name, "numbered"));
    return app;
  }

  private static void number(String value, KeyContext<String, Long, String> key) {
    if (!key.key().equals(HEARTBEAT)) {
      key.setState(key.state() == null ? 1 : key.state() + 1);
      key.emit(key.state().toString());
    }
  }

  void send(String topic, String key, String value, int minute) {
    send(topic(name, topic).record(key, value), minute);
  }

  void sendHeartbeats() {
    for (int partition = 0; partition < 2; partition++) {
      send(topic(name, "events").record(HEARTBEAT, "").partition(partition), 0);
    }
  }

  private void send(NewRecord record, int minute) {
    kafka.send(record.timestamp(START.plusSeconds(60L * minute))).await().atMost(LIMIT);
  }

  List<String> values(String topic) {
    return kafka
        .read(topic(name, topic), earliest(), latest())
        .map(KafkaRecord::value)
        .collect()
        .asList()
        .await()
        .atMost(LIMIT);
  }
}
