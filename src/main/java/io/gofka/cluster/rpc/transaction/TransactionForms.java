package io.gofka.cluster.rpc.transaction;

import io.gofka.cluster.rpc.CallForms;
import io.gofka.cluster.rpc.Forms;
import io.gofka.cluster.rpc.GatheredCalls;
import io.gofka.cluster.rpc.Refusals;
import io.gofka.cluster.rpc.proto.ClaimsReply;
import io.gofka.cluster.rpc.proto.ClaimsRequest;
import io.gofka.cluster.rpc.proto.MarkerResult;
import io.gofka.cluster.rpc.proto.NamedPartition;
import io.gofka.cluster.rpc.proto.PartitionsOfTransaction;
import io.gofka.cluster.rpc.proto.TransactionMarker;
import io.gofka.cluster.rpc.proto.TransactionPartitionsReply;
import io.gofka.cluster.rpc.proto.TransactionPartitionsRequest;
import io.gofka.cluster.rpc.proto.TransactionWriter;
import io.gofka.cluster.rpc.proto.WriteMarkersReply;
import io.gofka.cluster.rpc.proto.WriteMarkersRequest;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.ClaimTransactions;
import io.gofka.log.message.ClaimTransactions.Claim;
import io.gofka.log.message.FindDoubtfulTransactions.Writer;
import io.gofka.log.message.PartitionsInTransaction;
import io.gofka.log.message.PartitionsInTransaction.Mode;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.log.message.WriteTransactionMarkers.Written;
import io.gofka.protocol.record.EndTxnMarker;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;

/**
 * The messages about transactions in the forms of {@code node.proto}. Reading a form throws {@link
 * IllegalArgumentException} when it is invalid.
 */
public final class TransactionForms {
  private TransactionForms() {}

  /** The leader of partitions asks a coordinator whether they are part of a transaction. */
  public static final class Partitions
      implements CallForms.Gathered<
          PartitionsInTransaction,
          List<ErrorCode>,
          TransactionPartitionsRequest,
          TransactionPartitionsReply> {
    @Override
    public int weight(PartitionsInTransaction question) {
      return question.partitions().size();
    }

    @Override
    public TransactionPartitionsRequest request(List<PartitionsInTransaction> questions) {
      var request = TransactionPartitionsRequest.newBuilder();
      questions.forEach(question -> request.addTransactions(form(question)));
      return request.build();
    }

    @Override
    public Future<TransactionPartitionsReply> serve(
        TransactionPartitionsRequest request,
        Function<PartitionsInTransaction, Future<List<ErrorCode>>> here) {
      List<Future<List<ErrorCode>>> answers =
          request.getTransactionsList().stream()
              .map(TransactionForms::read)
              .map(asked -> here.apply(asked).otherwise(cause -> asked.forAll(errorOf(cause))))
              .toList();
      return Future.all(answers)
          .map(
              done -> {
                var reply = TransactionPartitionsReply.newBuilder();
                answers.stream()
                    .flatMap(answer -> answer.result().stream())
                    .forEach(error -> reply.addErrorCodes(error.code()));
                return reply.build();
              });
    }

    @Override
    public List<List<ErrorCode>> answers(
        TransactionPartitionsReply reply, List<PartitionsInTransaction> questions) {
      return GatheredCalls.split(
          reply.getErrorCodesList(),
          questions,
          PartitionsInTransaction::partitions,
          (code, partition) -> error(code));
    }
  }

  /** A coordinator sends markers to the leader of their partitions. */
  public static final class Markers
      implements CallForms.Gathered<
          WriteTransactionMarkers, List<Written>, WriteMarkersRequest, WriteMarkersReply> {
    @Override
    public int weight(WriteTransactionMarkers write) {
      return write.markers().size();
    }

    @Override
    public WriteMarkersRequest request(List<WriteTransactionMarkers> writes) {
      var request = WriteMarkersRequest.newBuilder();
      writes.forEach(write -> write.markers().forEach(marker -> request.addMarkers(form(marker))));
      return request.build();
    }

    @Override
    public Future<WriteMarkersReply> serve(
        WriteMarkersRequest request,
        Function<WriteTransactionMarkers, Future<List<Written>>> here) {
      List<PartitionMarker> markers =
          request.getMarkersList().stream().map(TransactionForms::read).toList();
      return here.apply(new WriteTransactionMarkers(markers))
          .otherwise(
              cause ->
                  markers.stream()
                      .map(one -> new Written(one.partition(), errorOf(cause), -1))
                      .toList())
          .map(written -> written.stream().map(TransactionForms::form).toList())
          .map(results -> WriteMarkersReply.newBuilder().addAllResults(results).build());
    }

    @Override
    public List<List<Written>> answers(
        WriteMarkersReply reply, List<WriteTransactionMarkers> writes) {
      return GatheredCalls.split(
          reply.getResultsList(), writes, WriteTransactionMarkers::markers, TransactionForms::read);
    }
  }

  /** The leader of partitions asks coordinators whether they know its open transactions. */
  public static final class Claims
      implements CallForms.Single<ClaimTransactions, List<Claim>, ClaimsRequest, ClaimsReply> {
    @Override
    public ClaimsRequest request(ClaimTransactions question) {
      ClaimsRequest.Builder request =
          ClaimsRequest.newBuilder()
              .addAllStatePartitions(question.statePartitions())
              .setFence(question.mode() == ClaimTransactions.Mode.FENCE);
      for (Writer writer : question.writers()) {
        request
            .addWritersBuilder()
            .setPartition(form(writer.partition()))
            .setLeaderEpoch(writer.leaderEpoch())
            .setProducerId(writer.producer().producerId())
            .setProducerEpoch(writer.producer().epoch());
      }
      return request.build();
    }

    @Override
    public ClaimTransactions question(ClaimsRequest request) {
      return new ClaimTransactions(
          request.getStatePartitionsList(),
          request.getWritersList().stream().map(TransactionForms::read).toList(),
          request.getFence() ? ClaimTransactions.Mode.FENCE : ClaimTransactions.Mode.ASK);
    }

    @Override
    public ClaimsReply reply(List<Claim> claims) {
      return ClaimsReply.newBuilder()
          .addAllClaims(claims.stream().map(Claim::name).toList())
          .build();
    }

    @Override
    public ClaimsReply refusal(Throwable cause) {
      return ClaimsReply.newBuilder().setRefusal(Refusals.of(cause)).build();
    }

    @Override
    public List<Claim> answer(ClaimsReply reply, ClaimTransactions question) {
      if (reply.hasRefusal()) {
        throw new ApiException(
            error(reply.getRefusal().getErrorCode()), reply.getRefusal().getMessage());
      }
      int expected = question.writers().size();
      if (reply.getClaimsCount() != expected) {
        throw new IllegalArgumentException(
            reply.getClaimsCount() + " answers for " + expected + " transactions");
      }
      return reply.getClaimsList().stream().map(Claim::valueOf).toList();
    }
  }

  private static PartitionsOfTransaction form(PartitionsInTransaction asked) {
    return PartitionsOfTransaction.newBuilder()
        .setTransactionalId(asked.transactionalId())
        .setProducerId(asked.producer().producerId())
        .setProducerEpoch(asked.producer().epoch())
        .addAllPartitions(asked.partitions().stream().map(TransactionForms::form).toList())
        .setAdd(asked.mode() == Mode.ADD)
        .build();
  }

  private static PartitionsInTransaction read(PartitionsOfTransaction form) {
    return new PartitionsInTransaction(
        form.getTransactionalId(),
        new ProducerIdAndEpoch(form.getProducerId(), toShort(form.getProducerEpoch())),
        form.getPartitionsList().stream().map(TransactionForms::read).toList(),
        form.getAdd() ? Mode.ADD : Mode.VERIFY);
  }

  private static TransactionMarker form(PartitionMarker marker) {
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

  private static PartitionMarker read(TransactionMarker form) {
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

  private static MarkerResult form(Written written) {
    return MarkerResult.newBuilder()
        .setErrorCode(written.error().code())
        .setOffset(written.offset())
        .build();
  }

  private static Written read(MarkerResult form, PartitionMarker marker) {
    return new Written(marker.partition(), error(form.getErrorCode()), form.getOffset());
  }

  private static Writer read(TransactionWriter form) {
    return new Writer(
        read(form.getPartition()),
        form.getLeaderEpoch(),
        new ProducerIdAndEpoch(form.getProducerId(), toShort(form.getProducerEpoch())));
  }

  private static ErrorCode errorOf(Throwable cause) {
    return Refusals.asApiException(cause).errorCode();
  }

  private static ErrorCode error(int code) {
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
