package io.gofka.cluster.rpc.transaction;

import io.gofka.cluster.rpc.Forms;
import io.gofka.cluster.rpc.proto.ClaimsRequest;
import io.gofka.cluster.rpc.proto.MarkerResult;
import io.gofka.cluster.rpc.proto.NamedPartition;
import io.gofka.cluster.rpc.proto.PartitionsOfTransaction;
import io.gofka.cluster.rpc.proto.TransactionMarker;
import io.gofka.cluster.rpc.proto.TransactionWriter;
import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.ClaimTransactions;
import io.gofka.log.message.FindDoubtfulTransactions.Writer;
import io.gofka.log.message.PartitionsInTransaction;
import io.gofka.log.message.PartitionsInTransaction.Mode;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.log.message.WriteTransactionMarkers.Written;
import io.gofka.protocol.record.EndTxnMarker;

/**
 * The messages about transactions in the forms of {@code node.proto}. Reading a form throws {@link
 * IllegalArgumentException} when it is invalid.
 */
final class TransactionForms {
  private TransactionForms() {}

  static PartitionsOfTransaction form(PartitionsInTransaction asked) {
    return PartitionsOfTransaction.newBuilder()
        .setTransactionalId(asked.transactionalId())
        .setProducerId(asked.producer().producerId())
        .setProducerEpoch(asked.producer().epoch())
        .addAllPartitions(asked.partitions().stream().map(TransactionForms::form).toList())
        .setAdd(asked.mode() == Mode.ADD)
        .build();
  }

  static PartitionsInTransaction read(PartitionsOfTransaction form) {
    return new PartitionsInTransaction(
        form.getTransactionalId(),
        new ProducerIdAndEpoch(form.getProducerId(), toShort(form.getProducerEpoch())),
        form.getPartitionsList().stream().map(TransactionForms::read).toList(),
        form.getAdd() ? Mode.ADD : Mode.VERIFY);
  }

  static TransactionMarker form(PartitionMarker marker) {
    return TransactionMarker.newBuilder()
        .setPartition(form(marker.partition()))
        .setLeaderEpoch(marker.leaderEpoch())
        .setProducerId(marker.producerId())
        .setProducerEpoch(marker.producerEpoch())
        .setNextEpoch(marker.markerEpoch() == MarkerEpoch.NEXT)
        .setCoordinatorEpoch(marker.coordinatorEpoch())
        .setCommit(marker.type() == EndTxnMarker.Type.COMMIT)
        .setAttempt(marker.attempt())
        .build();
  }

  static PartitionMarker read(TransactionMarker form) {
    return new PartitionMarker(
        read(form.getPartition()),
        form.getProducerId(),
        toShort(form.getProducerEpoch()),
        form.getNextEpoch() ? MarkerEpoch.NEXT : MarkerEpoch.SAME,
        form.getCoordinatorEpoch(),
        form.getCommit() ? EndTxnMarker.Type.COMMIT : EndTxnMarker.Type.ABORT,
        form.getLeaderEpoch(),
        form.getAttempt());
  }

  static MarkerResult form(Written written) {
    return MarkerResult.newBuilder()
        .setErrorCode(written.error().code())
        .setOffset(written.offset())
        .build();
  }

  static Written read(MarkerResult form, PartitionMarker marker) {
    return new Written(marker.partition(), error(form.getErrorCode()), form.getOffset());
  }

  static ClaimsRequest form(ClaimTransactions asked) {
    ClaimsRequest.Builder form =
        ClaimsRequest.newBuilder()
            .addAllStatePartitions(asked.statePartitions())
            .setFence(asked.mode() == ClaimTransactions.Mode.FENCE);
    for (Writer writer : asked.writers()) {
      form.addWritersBuilder()
          .setPartition(form(writer.partition()))
          .setLeaderEpoch(writer.leaderEpoch())
          .setProducerId(writer.producer().producerId())
          .setProducerEpoch(writer.producer().epoch());
    }
    return form.build();
  }

  static ClaimTransactions read(ClaimsRequest form) {
    return new ClaimTransactions(
        form.getStatePartitionsList(),
        form.getWritersList().stream().map(TransactionForms::read).toList(),
        form.getFence() ? ClaimTransactions.Mode.FENCE : ClaimTransactions.Mode.ASK);
  }

  private static Writer read(TransactionWriter form) {
    return new Writer(
        read(form.getPartition()),
        form.getLeaderEpoch(),
        new ProducerIdAndEpoch(form.getProducerId(), toShort(form.getProducerEpoch())));
  }

  static ErrorCode error(int code) {
    return ErrorCode.of(toShort(code));
  }

  private static NamedPartition form(TopicIdPartition partition) {
    return NamedPartition.newBuilder()
        .setTopicId(Forms.uuid(partition.topicId()))
        .setTopic(partition.topic())
        .setPartition(partition.partition())
        .build();
  }

  private static TopicIdPartition read(NamedPartition form) {
    return new TopicIdPartition(
        Forms.uuid(form.getTopicId()), form.getTopic(), form.getPartition());
  }

  private static short toShort(int value) {
    if (value != (short) value) {
      throw new IllegalArgumentException(value + " has more than 16 bits");
    }
    return (short) value;
  }
}
