package io.gofka.cluster.rpc.share;

import io.gofka.cluster.rpc.CallForms;
import io.gofka.cluster.rpc.Forms;
import io.gofka.cluster.rpc.Refusals;
import io.gofka.cluster.rpc.proto.EndOffsetsReply;
import io.gofka.cluster.rpc.proto.EndOffsetsRequest;
import io.gofka.common.ErrorCode;
import io.gofka.log.message.FindEndOffsets;
import io.gofka.log.message.FindEndOffsets.End;
import io.gofka.log.message.FindEndOffsets.EndOffset;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** A group coordinator's question about the end offsets of partitions that another broker leads. */
public final class EndOffsetForms
    implements CallForms.Single<
        FindEndOffsets, List<EndOffset>, EndOffsetsRequest, EndOffsetsReply> {
  @Override
  public EndOffsetsRequest request(FindEndOffsets question) {
    return EndOffsetsRequest.newBuilder()
        .addAllPartitions(Forms.partitionIds(question.partitions()))
        .setWantsLogStarts(question.end() == End.LOG_START)
        .build();
  }

  @Override
  public FindEndOffsets question(EndOffsetsRequest request) {
    return new FindEndOffsets(
        Forms.partitionIds(
            request.getPartitionsList(), FindEndOffsets.MAX_PARTITIONS, "end offsets"),
        request.getWantsLogStarts() ? End.LOG_START : End.HIGH_WATERMARK);
  }

  @Override
  public EndOffsetsReply reply(List<EndOffset> ends) {
    EndOffsetsReply.Builder reply = EndOffsetsReply.newBuilder().setKnowsLogStarts(true);
    for (EndOffset end : ends) {
      reply
          .addErrorCodes(end.error().code())
          .addOffsets(end.offset())
          .addLeaderEpochs(end.leaderEpoch());
    }
    return reply.build();
  }

  @Override
  public EndOffsetsReply refusal(Throwable cause) {
    return EndOffsetsReply.newBuilder().setRefusal(Refusals.of(cause)).build();
  }

  @Override
  public List<EndOffset> answer(EndOffsetsReply reply, FindEndOffsets question) {
    if (reply.hasRefusal()) {
      throw Refusals.read(reply.getRefusal());
    }
    int expected = question.partitions().size();
    if (question.end() == End.LOG_START && !reply.getKnowsLogStarts()) {
      return Collections.nCopies(expected, EndOffset.failed(ErrorCode.UNSUPPORTED_VERSION));
    }
    if (reply.getOffsetsCount() != expected
        || reply.getErrorCodesCount() != expected
        || reply.getLeaderEpochsCount() != expected) {
      throw new IllegalArgumentException(
          reply.getOffsetsCount() + " end offsets for " + expected + " partitions");
    }
    return IntStream.range(0, expected)
        .mapToObj(
            i ->
                new EndOffset(
                    ErrorCode.of((short) reply.getErrorCodes(i)),
                    reply.getOffsets(i),
                    reply.getLeaderEpochs(i)))
        .toList();
  }
}
