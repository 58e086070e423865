package io.gofka.broker.api.telemetry;

import static io.gofka.platform.config.BrokerNetworkKeys.TELEMETRY_MAX_BYTES;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.ClientSoftware;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.telemetry.OtlpMetrics;
import io.gofka.broker.telemetry.RequestedMetrics;
import io.gofka.broker.telemetry.TelemetryAddresses;
import io.gofka.common.Uuids;
import io.gofka.protocol.message.GetTelemetrySubscriptionsRequest;
import io.gofka.protocol.message.GetTelemetrySubscriptionsResponse;
import io.gofka.protocol.record.compression.Codec;
import io.vertx.core.Future;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * GetTelemetrySubscriptions, key 71, version 0: which metrics a client is to push, and how often
 * (KIP-714). It needs no permission.
 *
 * <p>ApiVersions lists it only while the cluster has a subscription. Sums are requested as totals,
 * which is what Prometheus expects; Kafka requests differences.
 */
public final class GetTelemetrySubscriptionsHandler
    implements ApiHandler<GetTelemetrySubscriptionsRequest> {
  private final BrokerContext broker;
  private final ClientSoftware software;

  public GetTelemetrySubscriptionsHandler(BrokerContext broker, ClientSoftware software) {
    this.broker = broker;
    this.software = software;
  }

  @Override
  public Future<Reply> handle(GetTelemetrySubscriptionsRequest request, RequestContext context) {
    UUID id =
        request.clientInstanceId().equals(Uuids.ZERO) ? Uuids.random() : request.clientInstanceId();
    return broker
        .bus()
        .request(TelemetryAddresses.TELEMETRY_SUBSCRIPTION, software.traits(id, context))
        .map(requested -> Reply.of(response(id, requested)));
  }

  private GetTelemetrySubscriptionsResponse response(UUID id, RequestedMetrics requested) {
    return new GetTelemetrySubscriptionsResponse()
        .clientInstanceId(id)
        .subscriptionId(requested.subscriptionId())
        .acceptedCompressionTypes(requested.prefixes().isEmpty() ? List.of() : codecs())
        .pushIntervalMs(requested.intervalMs())
        .telemetryMaxBytes(broker.config().get().get(TELEMETRY_MAX_BYTES))
        .deltaTemporality(false)
        .requestedMetrics(requested.prefixes());
  }

  /** The preferred one first. */
  private static List<Byte> codecs() {
    return Stream.of(Codec.ZSTD, Codec.LZ4, Codec.GZIP, Codec.SNAPPY)
        .filter(OtlpMetrics::canInflate)
        .map(codec -> (byte) codec.id())
        .toList();
  }
}
