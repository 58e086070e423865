package io.gofka.backup.api;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.ShardRequests;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.AppendMirrored;
import io.gofka.log.message.FindMirroredEnds;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.MoveMirroredStarts;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.bus.Address;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.message.WriteRestoreRequest;
import io.gofka.protocol.message.WriteRestoreRequest.RestoreWrite;
import io.gofka.protocol.message.WriteRestoreResponse;
import io.gofka.protocol.message.WriteRestoreResponse.RestoredLog;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * WriteRestore, Gofka's own key 20081, version 0: append batches with their offsets to partitions
 * that a restore has created, or move their starts, and tell where the logs end.
 */
final class WriteRestoreHandler implements ApiHandler<WriteRestoreRequest> {
  /** For the in-sync replicas. */
  private static final int TIMEOUT_MS = 10_000;

  private record Led(TopicIdPartition id, int epoch, RestoreWrite write, RestoredLog answer) {
    void fail(ErrorCode error) {
      if (error != ErrorCode.NONE) {
        answer.errorCode(error.code());
      }
    }
  }

  private final BrokerContext broker;

  WriteRestoreHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(WriteRestoreRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.ALTER);
    ClusterImage image = broker.image().get();
    String name = RestoreApis.restore(image, request.name()).name();
    var response = new WriteRestoreResponse();
    Map<TopicIdPartition, Led> led = new LinkedHashMap<>();
    for (RestoreWrite write : request.writes()) {
      var answer = new RestoredLog();
      response.logs().add(answer);
      TopicImage topic =
          image
              .mirrors()
              .topic(write.topicId())
              .filter(it -> it.mirror().equals(name))
              .flatMap(it -> image.topic(it.topicId()))
              .orElse(null);
      int index = write.partition();
      if (topic == null || index < 0 || index >= topic.partitions().size()) {
        answer.errorCode(ErrorCode.UNKNOWN_TOPIC_ID.code());
      } else if (topic.partitions().get(index).leader() != broker.brokerId()) {
        answer.errorCode(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
      } else {
        var one =
            new Led(
                topic.partition(index), topic.partitions().get(index).leaderEpoch(), write, answer);
        if (led.put(one.id, one) != null
            || (write.batches().isReadable() && write.logStartOffset() > 0)) {
          throw new ApiException(
              ErrorCode.INVALID_REQUEST, "the request has two writes for " + one.id);
        }
      }
    }
    List<Led> all = List.copyOf(led.values());
    return Future.join(
            append(all.stream().filter(it -> it.write.batches().isReadable()).toList()),
            move(all.stream().filter(it -> it.write.logStartOffset() > 0).toList()))
        .compose(written -> findEnds(all))
        .map(found -> Reply.of(response));
  }

  private Future<Void> append(List<Led> some) {
    return ask(
        LogAddresses.LOG_APPEND_MIRRORED,
        some,
        it ->
            new AppendMirrored.Batches(
                it.id, it.epoch, it.write.logEndOffset(), it.write.batches()),
        batches -> new AppendMirrored(batches, TIMEOUT_MS),
        (it, result) -> it.fail(result.error()));
  }

  private Future<Void> move(List<Led> some) {
    return ask(
        LogAddresses.LOG_MOVE_MIRRORED_STARTS,
        some,
        it ->
            new MoveMirroredStarts.Start(
                it.id, it.epoch, it.write.logEndOffset(), it.write.logStartOffset()),
        starts -> new MoveMirroredStarts(starts, TIMEOUT_MS),
        (it, moved) -> it.fail(moved.error()));
  }

  private Future<Void> findEnds(List<Led> some) {
    return ask(
        LogAddresses.LOG_FIND_MIRRORED_ENDS,
        some,
        it -> new FindMirroredEnds.Query(it.id, it.epoch),
        FindMirroredEnds::new,
        (it, end) -> {
          it.fail(end.error());
          it.answer
              .logStartOffset(end.logStartOffset())
              .highWatermark(end.highWatermark())
              .logEndOffset(end.logEndOffset());
        });
  }

  private <I, Q, R> Future<Void> ask(
      Address<Q, List<R>> address,
      List<Led> some,
      Function<Led, I> question,
      Function<List<I>, Q> message,
      BiConsumer<Led, R> onAnswer) {
    var requests =
        new ShardRequests<Led, Q, R>(
            broker,
            address,
            Led::id,
            ofShard -> message.apply(ofShard.stream().map(question).toList()),
            (it, error) -> {
              it.fail(error.errorCode());
              return null;
            });
    return requests
        .ask(some)
        .map(
            answers -> {
              for (int i = 0; i < some.size(); i++) {
                if (answers.get(i) != null) {
                  onAnswer.accept(some.get(i), answers.get(i));
                }
              }
              return null;
            });
  }
}
