package io.gofka.mirror.copy;

import io.gofka.client.connection.TopicLayout;
import io.gofka.client.fetch.SessionFetcher;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.FetchResponse.PartitionData;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;

/**
 * A fetcher's requests to the source. Brokers send them with {@link ClientSourceLogs}. Futures
 * complete on the fetcher's event loop.
 */
public interface SourceLogs {
  /** Each purpose has its own connections, so that it can't delay or break the others' fetches. */
  enum Purpose {
    RECORDS,
    GAP_CONFIRMATION,
    OVERSIZED_SEARCH
  }

  /** A fetch session with one broker. */
  interface Session {
    /** See {@link SessionFetcher#fetch}. */
    Future<Map<TopicPartition, PartitionData>> fetch(
        List<SessionFetcher.From> partitions, int maxWaitMs, int maxBytes);
  }

  Session openSession(int nodeId, Purpose purpose);

  /** Asks which cluster is at the source's address now; null if the cluster has no id. */
  Future<String> clusterId();

  /**
   * Asks for the topic's current leaders. A missing topic fails with UNKNOWN_TOPIC_OR_PARTITION.
   */
  Future<TopicLayout> layout(String topic);

  /** Whether the source's last metadata has listed the broker. */
  boolean knows(int nodeId);

  Future<Map<TopicPartition, Long>> earliest(List<TopicPartition> partitions);

  Future<Map<TopicPartition, Long>> latest(List<TopicPartition> partitions);

  /** The first offsets on the leaders' disks; earlier records are in tiered storage. */
  Future<Map<TopicPartition, Long>> earliestLocal(List<TopicPartition> partitions);

  Future<Void> close();
}
