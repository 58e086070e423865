package io.gofka.cli.consume;

import io.gofka.client.Delivery;
import io.gofka.client.KafkaRecord;
import io.smallrye.mutiny.Multi;
import java.time.Duration;

/** What a member of a share group gets. It has no end. */
record QueueSource(Multi<Delivery<KafkaRecord<byte[], byte[]>>> records) implements RecordSource {
  @Override
  public boolean isDone(Duration idle) {
    return false;
  }

  @Override
  public void onRead(KafkaRecord<byte[], byte[]> record) {}
}
