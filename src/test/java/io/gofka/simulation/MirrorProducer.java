package io.gofka.simulation;

import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIds;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.log.Batches;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.LogAddresses;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.CommandAddresses.NextProducerId;
import io.gofka.metadata.image.TopicImage;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.gofka.simulation.MirrorWorkload.Situation;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * An idempotent producer of the mirror's own cluster, with an id from a real broker. It tries to
 * write from the start, one record at a time, and restarts when it is told to.
 */
final class MirrorProducer {
  /** Of the keys, each of which is written once. */
  static final String PREFIX = "here-";

  private static final long NO_ID = -1;

  private final MirrorWorkload workload;
  private final DataClients clients;
  private final TopicPartition partition;
  private final int index;
  private long id = NO_ID;
  private short epoch;
  private int sequence;
  private int number;
  private int acknowledged;

  MirrorProducer(MirrorWorkload workload, TopicPartition partition, int index) {
    this.workload = workload;
    this.clients = workload.dataClients();
    this.partition = partition;
    this.index = index;
  }

  @Override
  public String toString() {
    return "producer " + id + " of " + partition;
  }

  int acknowledged() {
    return acknowledged;
  }

  void start() {
    if (!clients.isStopped()) {
      long pauseMicros = clients.machine().world().about(300 * World.MILLIS);
      (id != NO_ID ? send() : askForId())
          .onComplete(done -> clients.machine().afterwards(pauseMicros, this::start));
    }
  }

  private Future<?> askForId() {
    return workload
        .request(
            clients.machine(),
            workload.anyBroker(),
            CommandAddresses.NEXT_PRODUCER_ID,
            new NextProducerId())
        .onSuccess(
            given -> {
              id = given;
              epoch = 0;
              sequence = 0;
            });
  }

  private Future<?> send() {
    TopicImage topic = workload.topic(partition.topic()).orElse(null);
    if (topic == null) {
      return Future.succeededFuture();
    }
    TopicIdPartition target = topic.partition(partition.partition());
    String key = PREFIX + index + "-" + number;
    ByteBuf records =
        new RecordBatchBuilder(new UnpooledByteBufAllocator(false, true))
            .producer(id, epoch, sequence)
            .add(1, Optional.of(Batches.utf8(key)), Optional.of(Batches.utf8(key)))
            .build();
    var append =
        new AppendRecords(
            List.of(new PartitionAppend(target, records)),
            Origin.CLIENT,
            (short) -1,
            (int) workload.sessionTimeoutMs());
    int blackouts = workload.blackouts();
    return workload
        .request(
            clients.machine(), workload.leaderOf(partition), LogAddresses.LOG_APPEND.at(0), append)
        .onSuccess(results -> onAnswer(results.get(0), key, blackouts));
  }

  private void onAnswer(AppendResult result, String key, int blackouts) {
    if (result.error() == ErrorCode.NONE || result.error() == ErrorCode.DUPLICATE_SEQUENCE_NUMBER) {
      if (id < ProducerIds.FIRST_HIGH_ID) {
        throw new Violation(
            "no producer writes with an id that the source may have used", toString());
      }
      workload.invariants().onAcknowledged(result.partition(), key, blackouts);
      acknowledged++;
      sequence++;
      number++;
    } else if (result.error() == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER) {
      epoch++; // As the Java client does.
      sequence = 0;
      number++;
    } else if (result.errorMessage().orElse("").contains("restart this producer")) {
      workload.count(Situation.LOW_ID_REFUSED);
      id = NO_ID;
      number++;
    }
  }
}
