package io.gofka.coordinator.group;

import io.gofka.common.Clock;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupRecord.CommittedOffset;
import io.gofka.coordinator.group.table.GroupRecord.OffsetRecord;
import io.gofka.coordinator.group.table.GroupSettings;
import io.gofka.log.message.LogShards;
import io.gofka.platform.bus.Bus;
import io.gofka.protocol.record.LogRecord;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordReader;
import io.vertx.core.VerticleBase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/**
 * The {@link GroupCoordinatorVerticle} as it is, for a simulated broker in another package, and
 * what its records say.
 */
public final class SimulatedCoordinator {
  private SimulatedCoordinator() {}

  /**
   * What a record says about an offset.
   *
   * @param offset none for a tombstone
   * @param metadata that came with it
   */
  public record Written(
      String groupId, TopicPartition partition, OptionalLong offset, String metadata) {}

  /**
   * @param memberIds makes a new id out of a name
   */
  public static VerticleBase verticle(
      Bus bus, int brokerId, GroupSettings settings, Clock clock, UnaryOperator<String> memberIds) {
    return new GroupCoordinatorVerticle(
        bus, brokerId, new LogShards(1), settings, clock, memberIds::apply);
  }

  /** The records in a batch of {@code __consumer_offsets}, in order. */
  public static List<GroupRecord> records(RecordBatch batch) {
    List<GroupRecord> all = new ArrayList<>();
    try (RecordReader records = new RecordReader(batch)) {
      while (records.next()) {
        LogRecord record = records.record();
        new GroupRecordCodec().read(record.key().orElseThrow(), record.value()).ifPresent(all::add);
      }
    }
    return all;
  }

  /** The offsets among them. */
  public static List<Written> offsets(RecordBatch batch) {
    List<Written> written = new ArrayList<>();
    for (GroupRecord record : records(batch)) {
      if (record instanceof OffsetRecord offset) {
        Optional<CommittedOffset> value = offset.value();
        written.add(
            new Written(
                offset.groupId(),
                offset.partition(),
                value.isPresent() ? OptionalLong.of(value.get().offset()) : OptionalLong.empty(),
                value.map(CommittedOffset::metadata).orElse("")));
      }
    }
    return written;
  }
}
