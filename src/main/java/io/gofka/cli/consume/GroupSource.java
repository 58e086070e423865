package io.gofka.cli.consume;

import io.gofka.client.Delivery;
import io.gofka.client.KafkaRecord;
import io.smallrye.mutiny.Multi;
import java.time.Duration;
import java.util.Optional;

/**
 * What a member of a group gets.
 *
 * @param end empty to go on with new records
 */
record GroupSource(Multi<Delivery<KafkaRecord<byte[], byte[]>>> records, Optional<GroupEnd> end)
    implements RecordSource {
  @Override
  public boolean isDone(Duration idle) {
    return end.isPresent() && end.get().isReached();
  }

  @Override
  public void onRead(KafkaRecord<byte[], byte[]> record) {
    end.ifPresent(it -> it.onRead(record));
  }
}
