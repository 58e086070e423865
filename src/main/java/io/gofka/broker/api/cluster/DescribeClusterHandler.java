package io.gofka.broker.api.cluster;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.AuthorizedOperations;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.GofkaField;
import io.gofka.protocol.GofkaField.RegistryQuery;
import io.gofka.protocol.message.DescribeClusterRequest;
import io.gofka.protocol.message.DescribeClusterResponse;
import io.gofka.protocol.message.DescribeClusterResponse.DescribeClusterBroker;
import io.vertx.core.Future;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * DescribeCluster, key 60, versions 0 to 2: who belongs to the cluster (KIP-700). v1 asks for
 * brokers or controllers (KIP-919); v2 may include fenced brokers (KIP-1073).
 *
 * <p>A broker's listener tells of brokers and a controller's of controllers; who asks one for the
 * others has come to the wrong place, and is told so, as in Kafka. With a {@link GofkaField}, a
 * broker tells where its schema registry is.
 */
public final class DescribeClusterHandler implements ApiHandler<DescribeClusterRequest> {
  private static final int UNKNOWN_CONTROLLER = -1;

  private final BrokerContext broker;

  public DescribeClusterHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(DescribeClusterRequest request, RequestContext context) {
    requireEndpointType(request.endpointType());
    if (broker.endpointType() == EndpointType.CONTROLLERS) {
      broker.requireOnCluster(context, Operation.ALTER);
    }
    ClusterImage image = broker.image().get();
    DescribeClusterResponse response =
        new DescribeClusterResponse()
            .endpointType(broker.endpointType().code())
            .clusterId(image.clusterId());
    if (request.includeClusterAuthorizedOperations()) {
      response.clusterAuthorizedOperations(AuthorizedOperations.ofCluster(broker, context));
    }
    if (broker.endpointType() == EndpointType.CONTROLLERS) {
      addControllers(response, image, context);
    } else {
      addBrokers(response, image, request.includeFencedBrokers(), context);
    }
    boolean asksForRegistry =
        GofkaField.REGISTRY_QUERY
            .in(request.unknownTaggedFields())
            .filter(
                asked ->
                    asked == RegistryQuery.ALWAYS || image.topic(TopicImage.SCHEMAS).isPresent())
            .isPresent();
    return asksForRegistry
        ? addRegistry(response, context)
        : Future.succeededFuture(Reply.of(response));
  }

  private Future<Reply> addRegistry(DescribeClusterResponse response, RequestContext context) {
    String ofCluster = "/of/" + URLEncoder.encode(response.clusterId(), StandardCharsets.UTF_8);
    return broker
        .bus()
        .request(HttpAddresses.REGISTRY, new HttpAddresses.AskRegistry())
        .map(bound -> urlForClient(bound, response, context).map(url -> url + ofCluster))
        .otherwise(Optional.empty())
        .map(
            url ->
                Reply.of(
                    url.map(GofkaField.REGISTRY_URL::of)
                        .map(response::unknownTaggedFields)
                        .orElse(response)));
  }

  /** For a client on another machine, a loopback address would lead to another registry. */
  private Optional<String> urlForClient(
      URI bound, DescribeClusterResponse cluster, RequestContext context) {
    if (bound.getHost().matches("0\\.0\\.0\\.0|\\[[0:]+]")) {
      return cluster.brokers().stream()
          .filter(one -> one.brokerId() == broker.brokerId())
          .findAny()
          .map(own -> new HostPort(own.host(), bound.getPort()))
          .map(address -> bound.getScheme() + "://" + address + bound.getPath());
    }
    InetAddress client = context.connection().remote().getAddress();
    return HostPort.parse(bound.getAuthority()).isLoopback() && !client.isLoopbackAddress()
        ? Optional.empty()
        : Optional.of(bound.toString());
  }

  private void requireEndpointType(byte code) {
    if (Arrays.stream(EndpointType.values()).noneMatch(type -> type.code() == code)) {
      throw new ApiException(
          ErrorCode.UNSUPPORTED_ENDPOINT_TYPE, "there is no endpoint type " + code);
    }
    if (code != broker.endpointType().code()) {
      throw new ApiException(
          ErrorCode.MISMATCHED_ENDPOINT_TYPE,
          broker.endpointType() == EndpointType.BROKERS
              ? "The request was sent to an endpoint of type BROKER: this is a broker's listener; controllers are described by a controller's"
              : "The request was sent to an endpoint of type CONTROLLER: this is a controller's listener; brokers are described by a broker's");
    }
  }

  private void addBrokers(
      DescribeClusterResponse response,
      ClusterImage image,
      boolean includeFenced,
      RequestContext context) {
    response.controllerId(ClientEndpoint.controllerId(image, broker.brokerId()));
    for (BrokerImage other : image.brokers().values()) {
      if (!other.fenced() || includeFenced) {
        ClientEndpoint.of(other, broker.brokerId(), context.connection())
            .map(
                endpoint ->
                    node(other.id(), endpoint)
                        .rack(other.rack().orElse(null))
                        .isFenced(other.fenced()))
            .ifPresent(response.brokers()::add);
      }
    }
  }

  /** The active controller is named only if a client can find it among the others. */
  private void addControllers(
      DescribeClusterResponse response, ClusterImage image, RequestContext context) {
    response.controllerId(UNKNOWN_CONTROLLER);
    for (ControllerImage other : image.controllers().values()) {
      ClientEndpoint.of(other, broker.brokerId(), context.connection())
          .ifPresent(
              endpoint -> {
                response.brokers().add(node(other.id(), endpoint));
                if (other.id() == image.controllerId()) {
                  response.controllerId(other.id());
                }
              });
    }
  }

  private static DescribeClusterBroker node(int id, ClientEndpoint endpoint) {
    return new DescribeClusterBroker().brokerId(id).host(endpoint.host()).port(endpoint.port());
  }
}
