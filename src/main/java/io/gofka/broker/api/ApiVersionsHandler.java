package io.gofka.broker.api;

import io.gofka.broker.api.cluster.EndpointType;
import io.gofka.broker.api.group.GroupApis;
import io.gofka.broker.telemetry.TelemetryVerticle;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.decision.Features;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.ApiVersionsRequest;
import io.gofka.protocol.message.ApiVersionsResponse;
import io.gofka.protocol.message.ApiVersionsResponse.FinalizedFeatureKey;
import io.gofka.protocol.message.ApiVersionsResponse.SupportedFeatureKey;
import io.vertx.core.Future;
import java.util.regex.Pattern;

/**
 * ApiVersions, key 18, versions 0 to 5: which APIs this node offers in which versions. v1 throttle
 * time; v3 the client's name and version (KIP-511), supported and finalized features (KIP-584); v4
 * features that begin at level 0; v5 the cluster and node that the client expects (KIP-1242).
 *
 * <p>Produce is listed from version 0, although only 3 and later are served: older librdkafka takes
 * a broker without Produce v0 for one that knows no newer compression (KAFKA-18659).
 */
public final class ApiVersionsHandler implements ApiHandler<ApiVersionsRequest> {
  private static final Pattern SOFTWARE =
      Pattern.compile("[a-zA-Z0-9](?:[a-zA-Z0-9\\-.]*[a-zA-Z0-9])?");
  private static final short FIRST_VERSION_WITH_SOFTWARE = 3;
  private static final short FIRST_WITH_LEVEL_ZERO = 4;
  private static final int NO_NODE = -1;

  private final ApiRegistry registry;
  private final BrokerContext broker;

  public ApiVersionsHandler(ApiRegistry registry, BrokerContext broker) {
    this.registry = registry;
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(ApiVersionsRequest request, RequestContext context) {
    if (context.apiVersion() >= FIRST_VERSION_WITH_SOFTWARE
        && !(SOFTWARE.matcher(request.clientSoftwareName()).matches()
            && SOFTWARE.matcher(request.clientSoftwareVersion()).matches())) {
      return Future.failedFuture(
          new ApiException(
              ErrorCode.INVALID_REQUEST,
              "client software name and version must match " + SOFTWARE.pattern()));
    }
    checkDestination(request);
    // Clients that don't find these APIs send no requests about metrics at all.
    boolean wantsMetrics = TelemetryVerticle.hasSubscriptions(broker.image().get());
    if (wantsMetrics && context.apiVersion() >= FIRST_VERSION_WITH_SOFTWARE) {
      registry
          .software()
          .remember(
              context.connection().id(),
              request.clientSoftwareName(),
              request.clientSoftwareVersion());
    }
    ApiVersionsResponse response = new ApiVersionsResponse();
    for (ApiKey key : registry.keys()) {
      boolean ofMetrics = key == ApiKey.GET_TELEMETRY_SUBSCRIPTIONS || key == ApiKey.PUSH_TELEMETRY;
      if ((ofMetrics && !wantsMetrics) || GroupApis.isWithheld(key, broker)) {
        continue;
      }
      response
          .apiKeys()
          .add(
              new ApiVersionsResponse.ApiVersion()
                  .apiKey(key.id())
                  .minVersion(key == ApiKey.PRODUCE ? 0 : key.lowestVersion())
                  .maxVersion(key.highestVersion()));
    }
    addFeatures(response, context.apiVersion());
    return Future.succeededFuture(Reply.of(response));
  }

  /** An address that now belongs to another node or cluster must not get the client's records. */
  private void checkDestination(ApiVersionsRequest request) {
    if ((request.clusterId() == null) != (request.nodeId() == NO_NODE)) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST, "name both the cluster id and the node id, or neither");
    }
    if (request.clusterId() == null || broker.endpointType() != EndpointType.BROKERS) {
      return;
    }
    if (request.nodeId() != broker.brokerId()
        || !request.clusterId().equals(broker.image().get().clusterId())) {
      throw new ApiException(
          ErrorCode.REBOOTSTRAP_REQUIRED, "the client expects another broker at this address");
    }
  }

  private void addFeatures(ApiVersionsResponse response, short version) {
    ClusterImage image = broker.image().get();
    Features.supported()
        .forEach(
            (name, range) -> {
              // Earlier clients take a feature that begins at 0 for a broken message (KAFKA-17011).
              if (version >= FIRST_WITH_LEVEL_ZERO || range.min() > 0) {
                response
                    .supportedFeatures()
                    .add(
                        new SupportedFeatureKey()
                            .name(name)
                            .minVersion(range.min())
                            .maxVersion(range.max()));
              }
            });
    image
        .featureLevels()
        .forEach(
            (name, level) ->
                response
                    .finalizedFeatures()
                    .add(
                        new FinalizedFeatureKey()
                            .name(name)
                            .minVersionLevel(level)
                            .maxVersionLevel(level)));
    response.finalizedFeaturesEpoch(Math.max(0, image.metadataOffset()));
  }

  @Override
  public void connectionClosed(long connectionId) {
    registry.software().forget(connectionId);
  }
}
