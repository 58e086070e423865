package io.gofka.mirror.copy;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.NodeConnections;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.fetch.OffsetLookup;
import io.gofka.client.fetch.SessionFetcher;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.MetadataRequest;
import io.vertx.core.Future;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Sends a fetcher's requests with Gofka's client. Confined to the client's event loop. */
public final class ClientSourceLogs implements SourceLogs {
  private final Cluster source;
  private final NodeConnections offsetConnections;
  private final Map<Purpose, NodeConnections> fetchConnections = new EnumMap<>(Purpose.class);

  /**
   * @param source is closed by its owner
   */
  public ClientSourceLogs(Cluster source) {
    this.source = source;
    this.offsetConnections = source.connections();
    for (Purpose purpose : Purpose.values()) {
      fetchConnections.put(purpose, source.connections());
    }
  }

  @Override
  public Session openSession(int nodeId, Purpose purpose) {
    return new SessionFetcher(fetchConnections.get(purpose), nodeId)::fetch;
  }

  @Override
  public Future<String> clusterId() {
    var noTopics = new MetadataRequest().topics(List.of());
    return source.ask(Call.of(noTopics)).map(metadata -> metadata.clusterId());
  }

  @Override
  public Future<TopicLayout> layout(String topic) {
    return source.refresh(topic);
  }

  @Override
  public boolean knows(int nodeId) {
    return source.knows(nodeId);
  }

  @Override
  public Future<Map<TopicPartition, Long>> earliest(List<TopicPartition> partitions) {
    return lookup(offsetConnections).earliest(partitions);
  }

  @Override
  public Future<Map<TopicPartition, Long>> latest(List<TopicPartition> partitions) {
    return lookup(offsetConnections).latest(partitions);
  }

  @Override
  public Future<Map<TopicPartition, Long>> earliestLocal(List<TopicPartition> partitions) {
    return lookup(fetchConnections.get(Purpose.GAP_CONFIRMATION)).earliestLocal(partitions);
  }

  private OffsetLookup lookup(NodeConnections connections) {
    return new OffsetLookup(source, false, Optional.of(connections));
  }

  @Override
  public Future<Void> close() {
    var all = Stream.concat(Stream.of(offsetConnections), fetchConnections.values().stream());
    return Future.join(all.map(NodeConnections::close).toList()).mapEmpty();
  }
}
