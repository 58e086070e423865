package io.gofka.broker.api.cluster;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ClientName;
import io.gofka.common.ErrorCode;
import io.gofka.log.tier.verify.VerifiedPage;
import io.gofka.log.tier.verify.VerifyQuery;
import io.gofka.log.tier.verify.VerifyVerticle;
import io.gofka.metadata.image.BrokerBucket;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TieredTopicImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.RemoteConfig;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.message.VerifyTierRequest;
import io.gofka.protocol.message.VerifyTierResponse;
import io.gofka.protocol.message.VerifyTierResponse.ObjectProblem;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * VerifyTier, Gofka's own key 20005, version 0: one page of the check of a partition's objects. Any
 * broker answers it. A check of the content needs Read on the topic, because it downloads as much
 * as a consumer does.
 */
public final class VerifyTierHandler implements ApiHandler<VerifyTierRequest> {
  private static final int MAX_ATTEMPTS = 3;

  private record Target(String folder, int partitionCount, TierPointer pointer) {}

  private final BrokerContext broker;

  public VerifyTierHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(VerifyTierRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.DESCRIBE);
    if (request.content()) {
      broker.require(context, Operation.READ, ResourceType.TOPIC, request.topic());
    }
    RemoteConfig remote =
        RemoteConfig.of(broker.config().get())
            .orElseThrow(
                () -> new ApiException(ErrorCode.INVALID_REQUEST, RestoreTopicHandler.NO_BUCKET));
    return verify(request, remote.prefix(), 1);
  }

  /** A problem may be an object that retention has dropped or a leader has replaced meanwhile. */
  private Future<Reply> verify(VerifyTierRequest request, String prefix, int attempt) {
    Target target = target(request);
    var query = new VerifyQuery(target.pointer(), request.fromOffset(), request.content());
    return broker
        .bus()
        .request(VerifyVerticle.VERIFY_PAGE, query)
        .compose(
            page ->
                page.problems().isEmpty()
                        || attempt == MAX_ATTEMPTS
                        || target.equals(target(request))
                    ? Future.succeededFuture(Reply.of(response(target, page, prefix)))
                    : verify(request, prefix, attempt + 1));
  }

  private Target target(VerifyTierRequest request) {
    ClusterImage image = broker.image().get();
    String name = "'" + ClientName.shown(request.topic()) + "'";
    TopicImage topic = image.topicsByName().get(request.topic());
    TieredTopicImage tiered = topic == null ? null : image.tiers().topics().get(topic.id());
    if (tiered == null) {
      throw new ApiException(
          ErrorCode.RESOURCE_NOT_FOUND,
          "there is no tiered topic " + name + "; `gofka tiered` lists all");
    }
    if (!request.folder().isEmpty() && !request.folder().equals(tiered.folder())) {
      throw new ApiException(
          ErrorCode.RESOURCE_NOT_FOUND,
          "topic " + name + " has got a new folder during the check; begin again");
    }
    int count = topic.partitions().size();
    if (request.partition() < 0 || request.partition() >= count) {
      throw new ApiException(
          ErrorCode.RESOURCE_NOT_FOUND,
          "topic %s has the partitions 0 to %s, not %s"
              .formatted(name, count - 1, request.partition()));
    }
    Optional<String> notShared = BrokerBucket.whyNotShared(image);
    if (notShared.isPresent()) { // This broker might look for the objects in the wrong place.
      throw new ApiException(ErrorCode.INVALID_CONFIG, notShared.get());
    }
    return new Target(tiered.folder(), count, tiered.pointer(request.partition()));
  }

  private static VerifyTierResponse response(Target target, VerifiedPage page, String prefix) {
    return new VerifyTierResponse()
        .folder(target.folder())
        .partitionCount(target.partitionCount())
        .nextOffset(page.nextOffset())
        .endOffset(target.pointer().endOffset())
        .objectCount(page.objectCount())
        .sizeBytes(page.sizeBytes())
        .problems(page.problems().stream().map(problem -> described(problem, prefix)).toList());
  }

  private static ObjectProblem described(VerifiedPage.Problem problem, String prefix) {
    return new ObjectProblem()
        .key(prefix + problem.key())
        .state(problem.state().text())
        .startOffset(problem.startOffset())
        .endOffset(problem.endOffset())
        .detail(problem.detail());
  }
}
