package io.gofka.cluster.rpc.replica;

import io.gofka.cluster.rpc.CallForms;
import io.gofka.cluster.rpc.Forms;
import io.gofka.cluster.rpc.Refusals;
import io.gofka.cluster.rpc.proto.CopyBatchesReply;
import io.gofka.cluster.rpc.proto.CopyBatchesRequest;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.CopyBatches;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.message.CopyBatches.Source;

/** A damaged replica's question for another replica's batches. */
public final class CopyForms
    implements CallForms.Single<CopyBatches, Copy, CopyBatchesRequest, CopyBatchesReply> {
  @Override
  public CopyBatchesRequest request(CopyBatches question) {
    return CopyBatchesRequest.newBuilder()
        .setTopicId(Forms.uuid(question.partition().topicId()))
        .setTopic(question.partition().topic())
        .setPartition(question.partition().partition())
        .setStartOffset(question.startOffset())
        .setEndOffset(question.endOffset())
        .setEmptiesAborted(question.emptiesAborted())
        .setFromSetAside(question.isFromSetAside())
        .build();
  }

  @Override
  public CopyBatches question(CopyBatchesRequest request) {
    return new CopyBatches(
        new TopicIdPartition(
            Forms.uuid(request.getTopicId()), request.getTopic(), request.getPartition()),
        request.getStartOffset(),
        request.getEndOffset(),
        request.getEmptiesAborted(),
        request.getFromSetAside());
  }

  @Override
  public CopyBatchesReply reply(Copy copy) {
    return CopyBatchesReply.newBuilder()
        .setStartOffset(copy.startOffset())
        .setEndOffset(copy.endOffset())
        .setBatches(Forms.bytes(copy.batches()))
        .setLeaderEpoch(copy.leaderEpoch())
        .setCleanOffset(copy.source().cleanOffset())
        .setExpiredEndOffset(copy.source().expiredEndOffset())
        .setReplacingEndOffset(copy.source().replacingEndOffset())
        .setGivenUpEndOffset(copy.source().givenUpEndOffset())
        .setDamaged(copy.source().isDamaged())
        .setSegmentsHash(copy.source().segmentsHash())
        .build();
  }

  @Override
  public CopyBatchesReply refusal(Throwable cause) {
    return CopyBatchesReply.newBuilder().setRefusal(Refusals.of(cause)).build();
  }

  @Override
  public Copy answer(CopyBatchesReply reply, CopyBatches question) {
    if (reply.hasRefusal()) {
      throw Refusals.read(reply.getRefusal());
    }
    return new Copy(
        reply.getStartOffset(),
        reply.getEndOffset(),
        Forms.bytes(reply.getBatches()),
        reply.getLeaderEpoch(),
        new Source(
            reply.getCleanOffset(),
            reply.getExpiredEndOffset(),
            reply.getReplacingEndOffset(),
            reply.getGivenUpEndOffset(),
            reply.getDamaged(),
            reply.getSegmentsHash()));
  }
}
