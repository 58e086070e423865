package io.gofka.testing;

import io.gofka.local.LocalCluster;
import io.gofka.local.Waiting;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** A {@link GofkaCluster}: passes each call to a {@link LocalCluster} or to its client. */
final class TestCluster implements GofkaCluster {
  private static final String NO_HEADERS = "headers must not be null; Map.of() stands for none";

  private final LocalCluster cluster;
  private final AtomicInteger nextTopic = new AtomicInteger(1);

  TestCluster(LocalCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public String bootstrap() {
    return cluster.bootstrap();
  }

  @Override
  public Map<String, String> clientSettings() {
    return cluster.clientSettings(Optional.empty());
  }

  @Override
  public Map<String, String> clientSettings(String user) {
    return cluster.clientSettings(Optional.of(user));
  }

  @Override
  public String registryUrl() {
    return cluster.registryUrl();
  }

  @Override
  public String createTopic(int partitions) {
    Set<String> taken = client().topics(); // Of an earlier run, if the folder is kept.
    String name;
    do {
      name = "topic-" + nextTopic.getAndIncrement();
    } while (taken.contains(name));
    cluster.client().create(name, partitions, Map.of());
    return name;
  }

  @Override
  public void createTopic(String name, int partitions, Map<String, String> settings) {
    client().createTopic(name, partitions, settings);
  }

  @Override
  public void send(String topic, String key, String value) {
    send(topic, key, value, Map.of());
  }

  @Override
  public void send(String topic, String key, String value, Map<String, String> headers) {
    Map<String, byte[]> encoded = new LinkedHashMap<>();
    Objects.requireNonNull(headers, NO_HEADERS)
        .forEach((name, text) -> encoded.put(name, bytes(text)));
    sendBytes(topic, bytes(key), bytes(value), encoded);
  }

  private static byte[] bytes(String text) {
    return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public void sendBytes(String topic, byte[] key, byte[] value, Map<String, byte[]> headers) {
    client().send(topic, key, value, Objects.requireNonNull(headers, NO_HEADERS));
  }

  @Override
  public List<StoredRecord> records(String topic) {
    return client().records(topic);
  }

  @Override
  public List<StoredRecord> awaitRecords(String topic, int count) {
    return awaitRecords(topic, count, Waiting.LIMIT);
  }

  @Override
  public List<StoredRecord> awaitRecords(String topic, int count, Duration limit) {
    return client().awaitRecords(topic, count, limit);
  }

  @Override
  public void awaitConsumed(String group, String topic) {
    client().awaitConsumed(group, topic);
  }

  @Override
  public int leader(String topic, int partition) {
    return client().leader(topic, partition);
  }

  @Override
  public void kill(int node) {
    cluster.kill(node);
  }

  @Override
  public void restart(int node) {
    cluster.restart(node);
  }

  @Override
  public void loseDisk(int node) {
    cluster.loseDisk(node);
  }

  @Override
  public void damageRecord(int node, String topic, int partition, long offset) {
    cluster.damageRecord(node, topic, partition, offset);
  }

  @Override
  public void awaitReplicated() {
    if (cluster.running().isEmpty()) {
      throw new IllegalStateException("All nodes are killed. Restart them first");
    }
    client().awaitReplicated();
  }

  @Override
  public void advance(Duration duration) {
    cluster.advance(duration);
  }

  @Override
  public String toString() {
    return cluster.toString();
  }

  @Override
  public void close() {
    cluster.close();
  }

  private ClusterClient client() {
    return new ClusterClient(cluster.client(), cluster::running);
  }
}
