package io.gofka.mirror;

import io.gofka.client.connection.TopicLayout;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.copy.SourceLogs;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;

/** The source of a restore: every request fails. */
final class NoSourceLogs implements SourceLogs {
  private static <T> Future<T> none() {
    return Future.failedFuture("A restore has no source.");
  }

  @Override
  public Session openSession(int nodeId, Purpose purpose) {
    return (partitions, maxWaitMs, maxBytes) -> none();
  }

  @Override
  public Future<String> clusterId() {
    return none();
  }

  @Override
  public Future<TopicLayout> layout(String topic) {
    return none();
  }

  @Override
  public boolean knows(int nodeId) {
    return false;
  }

  @Override
  public Future<Map<TopicPartition, Long>> earliest(List<TopicPartition> partitions) {
    return none();
  }

  @Override
  public Future<Map<TopicPartition, Long>> latest(List<TopicPartition> partitions) {
    return none();
  }

  @Override
  public Future<Map<TopicPartition, Long>> earliestLocal(List<TopicPartition> partitions) {
    return none();
  }

  @Override
  public Future<Void> close() {
    return Future.succeededFuture();
  }
}
