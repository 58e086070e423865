package io.gofka.streams.simulation;

import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.Streams;
import io.gofka.streams.status.AppVersion;
import io.gofka.streams.status.Application;
import io.gofka.streams.status.StatusReader;
import io.gofka.streams.status.StatusRecords;
import io.gofka.streams.task.Doubt;
import io.gofka.streams.topology.Description;
import io.gofka.streams.topology.InternalTopics;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.Topology;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** What earlier releases leave of an application. {@code DoubtsUpgradeIT} runs the real 0.3.0. */
final class Releases {
  private Releases() {}

  /** An identity and a version, and nothing else. */
  static void run030(SimulatedCluster cluster, Streams app) {
    Topology topology = Description.of(app).finish();
    Map<String, Integer> partitions = new HashMap<>();
    cluster
        .shapes(topology.userTopics())
        .forEach((topic, shape) -> partitions.put(topic, shape.partitions()));
    var records = new StatusRecords(topology.name());
    cluster.create(InternalTopics.streams(topology.name()), 1, StatusRecords.TOPIC_SETTINGS);
    append(cluster, records.identity(new UUID(3, 0), 0));
    append(cluster, records.version(AppVersion.of(new Layout(topology, partitions, true)), 0));
  }

  /** A record of release 0.4.0 in {@code APP.streams}. */
  static void write(SimulatedCluster cluster, String application, String key, String value) {
    append(
        cluster,
        new EncodedRecord(
            InternalTopics.streams(application),
            key.getBytes(StandardCharsets.UTF_8),
            value.getBytes(StandardCharsets.UTF_8),
            List.of(),
            0,
            Optional.empty(),
            0));
  }

  private static void append(SimulatedCluster cluster, EncodedRecord record) {
    cluster.logOf(record).append(record, null);
  }

  /** As {@code gofka streams} reads it. */
  static Application status(SimulatedCluster cluster, String application) {
    var reader = new StatusReader(application);
    SimulatedLog log = cluster.log(new TopicPartition(InternalTopics.streams(application), 0));
    log.history(0, log.ends().highWatermark())
        .forEach(record -> reader.add(record.key(), record.value()));
    return reader.application();
  }

  static List<Doubt.Kind> doubts(SimulatedCluster cluster, String application) {
    return status(cluster, application).doubts().stream()
        .map(doubt -> doubt.subject().kind())
        .toList();
  }
}
