package io.gofka.broker.api.cluster;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ClientName;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.DescribeMirrorsRequest;
import io.gofka.protocol.message.DescribeMirrorsResponse;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirrorTopic;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;

/**
 * DescribeMirrors, Gofka's own key 20001, version 0: mirrors and the states of their topics, as
 * this broker's metadata has them. The client properties are secret, and are left out.
 */
public final class DescribeMirrorsHandler implements ApiHandler<DescribeMirrorsRequest> {
  private final BrokerContext broker;

  public DescribeMirrorsHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(DescribeMirrorsRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.DESCRIBE);
    ClusterImage image = broker.image().get();
    String name = request.name();
    List<DescribedMirror> mirrors =
        image.mirrors().byName().values().stream()
            .filter(mirror -> name == null || name.equals(mirror.name()))
            .map(mirror -> describe(image, mirror))
            .toList();
    if (name != null && mirrors.isEmpty()) {
      throw new ApiException(
          ErrorCode.RESOURCE_NOT_FOUND, "there is no mirror '" + ClientName.shown(name) + "'");
    }
    return Future.succeededFuture(Reply.of(new DescribeMirrorsResponse().mirrors(mirrors)));
  }

  private static DescribedMirror describe(ClusterImage image, MirrorImage mirror) {
    return new DescribedMirror()
        .name(mirror.name())
        .source(mirror.source())
        .sourceClusterId(mirror.sourceClusterId())
        .hasClientProperties(!mirror.clientProperties().isEmpty())
        .topicPattern(mirror.topics())
        .excludePattern(mirror.exclude())
        .groupPattern(mirror.groups())
        .acls(mirror.acls())
        .throttleBytesPerSecond(mirror.throttleBytesPerSecond())
        .topics(
            image.mirrors().topicsOf(mirror.name()).stream()
                .map(topic -> describe(image.topicsById().get(topic.topicId()), topic))
                .sorted(Comparator.comparing(topic -> topic.name()))
                .toList());
  }

  private static DescribedMirrorTopic describe(TopicImage local, MirroredTopicImage topic) {
    return new DescribedMirrorTopic()
        .name(local.name())
        .topicId(local.id())
        .partitionCount(local.partitions().size())
        .state(topic.state().code())
        .stopReason(topic.reason().code())
        .detail(topic.detail())
        .unsure(topic.unsure());
  }

  @Override
  public ApiMessage errorResponse(DescribeMirrorsRequest request, ApiException error) {
    return new DescribeMirrorsResponse()
        .errorCode(error.errorCode().code())
        .errorMessage(error.getMessage());
  }
}
