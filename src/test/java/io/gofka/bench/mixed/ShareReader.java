package io.gofka.bench.mixed;

import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.ShareConsumer;

/** A member of a share group that accepts each record. */
final class ShareReader implements Reader {
  private final ShareConsumer<String, String> consumer;
  private final DeliveryCheck check;

  ShareReader(Clients clients, String group, Written written) {
    this.check = new DeliveryCheck(written);
    this.consumer = clients.shareConsumer(group);
    consumer.subscribe(List.of(written.topic()));
  }

  @Override
  public void poll(Duration timeout) {
    ConsumerRecords<String, String> records = consumer.poll(timeout);
    if (records.isEmpty()) {
      return;
    }
    records.forEach(check::onRecord);
    consumer
        .commitSync()
        .forEach(
            (partition, error) -> {
              if (error.isEmpty()) {
                records.records(partition.topicPartition()).forEach(check::onConfirmed);
              }
            });
  }

  @Override
  public long missing() {
    return check.missing();
  }

  @Override
  public void close() {
    consumer.close();
  }
}
