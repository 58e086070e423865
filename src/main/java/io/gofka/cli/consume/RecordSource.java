package io.gofka.cli.consume;

import io.gofka.client.Delivery;
import io.gofka.client.KafkaRecord;
import io.gofka.common.TopicPartition;
import io.smallrye.mutiny.Multi;
import java.time.Duration;

/** Where the records to print come from. */
interface RecordSource {
  /** Each record is acknowledged when it has been written, or the filter has left it out. */
  Multi<Delivery<KafkaRecord<byte[], byte[]>>> records();

  /**
   * Whether everything has been read that was asked for. Asked while nothing comes; it may wait.
   *
   * @param idle for how long nothing has come
   */
  boolean isDone(Duration idle);

  void onRead(KafkaRecord<byte[], byte[]> record);

  static TopicPartition partitionOf(KafkaRecord<?, ?> record) {
    return new TopicPartition(record.topic(), record.partition());
  }
}
