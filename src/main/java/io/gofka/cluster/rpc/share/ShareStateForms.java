package io.gofka.cluster.rpc.share;

import io.gofka.cluster.rpc.CallForms;
import io.gofka.cluster.rpc.Forms;
import io.gofka.cluster.rpc.GatheredCalls;
import io.gofka.cluster.rpc.Limits;
import io.gofka.cluster.rpc.proto.EpochStart;
import io.gofka.cluster.rpc.proto.ShareOperation;
import io.gofka.cluster.rpc.proto.ShareResult;
import io.gofka.cluster.rpc.proto.ShareStateBatch;
import io.gofka.cluster.rpc.proto.ShareStateReply;
import io.gofka.cluster.rpc.proto.ShareStateRequest;
import io.gofka.cluster.rpc.proto.ShareValues;
import io.gofka.common.ErrorCode;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.share.state.LogEpochs;
import io.gofka.coordinator.share.state.ShareKey;
import io.gofka.coordinator.share.state.ShareState;
import io.gofka.coordinator.share.state.StateBatch;
import io.gofka.coordinator.share.state.StateOperation;
import io.gofka.coordinator.share.state.StateOperation.Delete;
import io.gofka.coordinator.share.state.StateOperation.Initialize;
import io.gofka.coordinator.share.state.StateOperation.Read;
import io.gofka.coordinator.share.state.StateOperation.ReadSummary;
import io.gofka.coordinator.share.state.StateOperation.Write;
import io.gofka.coordinator.share.state.StateRequest;
import io.gofka.coordinator.share.state.StateResult;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The messages of the share coordinator in the forms of {@code node.proto}. Reading a form throws a
 * runtime exception when it is invalid.
 */
public final class ShareStateForms
    implements CallForms.Gathered<
        StateRequest, List<StateResult>, ShareStateRequest, ShareStateReply> {
  /**
   * Requests are cut into parts of about this weight, and {@link GatheredCalls} joins parts up to
   * twice as much, so that neither request nor reply exceeds {@link Limits#MAX_MESSAGE_BYTES}.
   */
  private static final int PART_WEIGHT = 1_000;

  /** The reply to a read can have a megabyte. */
  private static final int READ_WEIGHT = 200;

  private static final int BATCHES_PER_WEIGHT = 100;
  private static final int CHARACTERS_PER_WEIGHT = 500;

  @Override
  public Function<StateRequest, Future<List<StateResult>>> client(
      Function<ShareStateRequest, Future<ShareStateReply>> call) {
    var gathered = CallForms.Gathered.super.client(call);
    return question -> {
      List<Future<List<StateResult>>> answers =
          parts(question.operations()).stream().map(gathered).toList();
      return Future.all(answers)
          .map(done -> answers.stream().flatMap(answer -> answer.result().stream()).toList());
    };
  }

  private static List<StateRequest> parts(List<StateOperation> operations) {
    List<StateRequest> parts = new ArrayList<>();
    int from = 0;
    int weight = 0;
    for (int end = 1; end <= operations.size(); end++) {
      weight += weightOf(operations.get(end - 1));
      if (weight >= PART_WEIGHT || end == operations.size()) {
        parts.add(new StateRequest(operations.subList(from, end)));
        from = end;
        weight = 0;
      }
    }
    return parts;
  }

  @Override
  public int weight(StateRequest part) {
    return part.operations().stream().mapToInt(ShareStateForms::weightOf).sum();
  }

  private static int weightOf(StateOperation operation) {
    int ofKey = 1 + operation.key().groupId().length() / CHARACTERS_PER_WEIGHT;
    if (operation instanceof Write write) {
      return ofKey + write.batches().size() / BATCHES_PER_WEIGHT;
    }
    return operation instanceof Read ? ofKey + READ_WEIGHT : ofKey;
  }

  @Override
  public ShareStateRequest request(List<StateRequest> parts) {
    ShareStateRequest.Builder request = ShareStateRequest.newBuilder();
    parts.forEach(part -> part.operations().forEach(one -> request.addOperations(form(one))));
    return request.build();
  }

  @Override
  public Future<ShareStateReply> serve(
      ShareStateRequest request, Function<StateRequest, Future<List<StateResult>>> here) {
    List<StateOperation> operations =
        request.getOperationsList().stream().map(ShareStateForms::read).toList();
    return here.apply(new StateRequest(operations))
        .otherwise(cause -> Collections.nCopies(operations.size(), StateResult.failed(cause)))
        .map(results -> results.stream().map(ShareStateForms::form).toList())
        .map(forms -> ShareStateReply.newBuilder().addAllResults(forms).build());
  }

  @Override
  public List<List<StateResult>> answers(ShareStateReply reply, List<StateRequest> parts) {
    return GatheredCalls.split(
        reply.getResultsList(), parts, StateRequest::operations, (form, operation) -> read(form));
  }

  private static ShareOperation form(StateOperation operation) {
    ShareKey key = operation.key();
    ShareOperation.Builder form =
        ShareOperation.newBuilder()
            .setGroupId(key.groupId())
            .setTopicId(Forms.uuid(key.partition().topicId()))
            .setPartition(key.partition().partition());
    ShareValues.Builder values = ShareValues.newBuilder();
    switch (operation) {
      case Initialize one -> {
        form.setInitialize(
            values.setStateEpoch(one.stateEpoch()).setStartOffset(one.startOffset()));
        form.addAllLogEpochs(form(one.epochs()));
      }
      case Read one -> {
        form.addAllLogEpochs(form(one.epochs()));
        form.setRead(values.setLeaderEpoch(one.leaderEpoch()));
        one.epochEnd()
            .ifPresent(
                end ->
                    form.setEpochEnd(
                        ShareValues.newBuilder()
                            .setLeaderEpoch(end.leaderEpoch())
                            .setStartOffset(end.offset())));
      }
      case Write one ->
          form.setWrite(
              form(
                  new ShareState(
                      one.stateEpoch(),
                      one.leaderEpoch(),
                      one.startOffset(),
                      one.deliveryCompleteCount(),
                      one.batches())));
      case Delete one -> form.setDelete(values.setStateEpoch(one.stateEpoch()));
      case ReadSummary _ -> form.setReadSummary(values);
    }
    return form.build();
  }

  private static StateOperation read(ShareOperation form) {
    ShareKey key =
        new ShareKey(
            form.getGroupId(), new PartitionId(Forms.uuid(form.getTopicId()), form.getPartition()));
    return switch (form.getKindCase()) {
      case INITIALIZE ->
          new Initialize(
              key,
              form.getInitialize().getStateEpoch(),
              form.getInitialize().getStartOffset(),
              epochs(form));
      case READ -> new Read(key, form.getRead().getLeaderEpoch(), epochEnd(form), epochs(form));
      case WRITE -> write(key, read(form.getWrite()));
      case DELETE -> new Delete(key, form.getDelete().getStateEpoch());
      case READ_SUMMARY -> new ReadSummary(key);
      case KIND_NOT_SET -> throw new IllegalArgumentException("unknown kind of share operation");
    };
  }

  private static Optional<OffsetAndEpoch> epochEnd(ShareOperation form) {
    ShareValues end = form.getEpochEnd();
    return form.hasEpochEnd() && end.getStartOffset() >= 0
        ? Optional.of(new OffsetAndEpoch(end.getStartOffset(), end.getLeaderEpoch()))
        : Optional.empty();
  }

  private static List<EpochStart> form(LogEpochs epochs) {
    return epochs.starts().stream()
        .map(
            start ->
                EpochStart.newBuilder()
                    .setLeaderEpoch(start.leaderEpoch())
                    .setStartOffset(start.offset())
                    .build())
        .toList();
  }

  private static LogEpochs epochs(ShareOperation form) {
    return new LogEpochs(
        form.getLogEpochsList().stream()
            .map(start -> new OffsetAndEpoch(start.getStartOffset(), start.getLeaderEpoch()))
            .toList());
  }

  private static Write write(ShareKey key, ShareState values) {
    return new Write(
        key,
        values.stateEpoch(),
        values.leaderEpoch(),
        values.startOffset(),
        values.deliveryCompleteCount(),
        values.batches());
  }

  private static ShareResult form(StateResult result) {
    ShareResult.Builder form =
        ShareResult.newBuilder().setErrorCode(result.error().code()).setMessage(result.message());
    if (!result.state().equals(ShareState.NONE)) {
      form.setState(form(result.state()));
    }
    return form.build();
  }

  private static StateResult read(ShareResult form) {
    if (form.getErrorCode() != (short) form.getErrorCode()) {
      throw new IllegalArgumentException(form.getErrorCode() + " is not an error code");
    }
    return new StateResult(
        ErrorCode.of((short) form.getErrorCode()),
        form.getMessage(),
        form.hasState() ? read(form.getState()) : ShareState.NONE);
  }

  private static ShareValues form(ShareState state) {
    ShareValues.Builder form =
        ShareValues.newBuilder()
            .setStateEpoch(state.stateEpoch())
            .setLeaderEpoch(state.leaderEpoch())
            .setStartOffset(state.startOffset())
            .setDeliveryCompleteCount(state.deliveryCompleteCount());
    for (StateBatch batch : state.batches()) {
      form.addBatches(
          ShareStateBatch.newBuilder()
              .setFirstOffset(batch.firstOffset())
              .setLastOffset(batch.lastOffset())
              .setDeliveryState(batch.deliveryState().id())
              .setDeliveryCount(batch.deliveryCount()));
    }
    return form.build();
  }

  private static ShareState read(ShareValues form) {
    return new ShareState(
        form.getStateEpoch(),
        form.getLeaderEpoch(),
        form.getStartOffset(),
        form.getDeliveryCompleteCount(),
        form.getBatchesList().stream()
            .map(
                one ->
                    StateBatch.of(
                        one.getFirstOffset(),
                        one.getLastOffset(),
                        one.getDeliveryState(),
                        one.getDeliveryCount()))
            .toList());
  }
}
