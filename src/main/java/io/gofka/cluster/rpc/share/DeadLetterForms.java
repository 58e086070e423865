package io.gofka.cluster.rpc.share;

import io.gofka.cluster.rpc.CallForms;
import io.gofka.cluster.rpc.Forms;
import io.gofka.cluster.rpc.Refusals;
import io.gofka.cluster.rpc.proto.DeadLettersReply;
import io.gofka.cluster.rpc.proto.DeadLettersRequest;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.share.deadletter.AppendDeadLetters;
import io.netty.buffer.Unpooled;

/**
 * Dead letters for the leader of their topic on another broker. Kafka's listeners are not used for
 * that: they may demand a login that brokers don't have.
 */
public final class DeadLetterForms
    implements CallForms.Single<AppendDeadLetters, Void, DeadLettersRequest, DeadLettersReply> {
  @Override
  public DeadLettersRequest request(AppendDeadLetters append) {
    return DeadLettersRequest.newBuilder()
        .setBrokerId(append.brokerId())
        .setTopicId(Forms.uuid(append.partition().topicId()))
        .setTopic(append.partition().topic())
        .setPartition(append.partition().partition())
        .setBatch(Forms.bytes(append.batch()))
        .build();
  }

  /** The batch is copied, because the log writes its offset into it. */
  @Override
  public AppendDeadLetters question(DeadLettersRequest request) {
    return new AppendDeadLetters(
        request.getBrokerId(),
        new TopicIdPartition(
            Forms.uuid(request.getTopicId()), request.getTopic(), request.getPartition()),
        Unpooled.wrappedBuffer(request.getBatch().toByteArray()));
  }

  @Override
  public DeadLettersReply reply(Void appended) {
    return DeadLettersReply.getDefaultInstance();
  }

  @Override
  public DeadLettersReply refusal(Throwable cause) {
    ApiException refused = Refusals.asApiException(cause);
    return DeadLettersReply.newBuilder()
        .setErrorCode(refused.errorCode().code())
        .setMessage(String.valueOf(refused.getMessage()))
        .build();
  }

  @Override
  public Void answer(DeadLettersReply reply, AppendDeadLetters append) {
    if (reply.getErrorCode() != ErrorCode.NONE.code()) {
      throw new ApiException(ErrorCode.of((short) reply.getErrorCode()), reply.getMessage());
    }
    return null;
  }
}
