package io.gofka.dashboard.registry;

import io.gofka.cluster.rpc.report.ReportFrame;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.schema.Registry;
import io.gofka.schema.RegistryException;
import io.gofka.schema.rest.RestApi;
import io.gofka.schema.rest.Transport;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Takes the registry's requests from a node that is no broker to a broker, over the connections
 * between nodes. The sending node has checked the caller's rights.
 */
final class BrokerTransport implements Transport {
  private static final int TOO_LARGE = 413;

  private final Supplier<Future<? extends Cluster>> clusters;

  BrokerTransport(Supplier<Future<? extends Cluster>> clusters) {
    this.clusters = clusters;
  }

  @Override
  public Future<Object> send(HttpMethod method, String uri, Optional<JsonObject> body) {
    JsonObject request =
        JsonObject.of("method", method.name(), "uri", uri, "body", body.orElseGet(JsonObject::new));
    // Twice, a deletion of the latest version would delete two.
    long attempts = method.equals(HttpMethod.DELETE) ? 1 : Long.MAX_VALUE;
    return clusters
        .get()
        .compose(cluster -> ask(cluster, brokers(cluster, attempts), request, "No broker runs."))
        .map(
            reply -> {
              if (reply.getValue("error_code") instanceof Integer code) {
                throw new RegistryException(code, reply.getString("message"));
              }
              return reply.getValue("answer");
            });
  }

  private static List<String> brokers(Cluster cluster, long limit) {
    return cluster.image().brokers().values().stream()
        .filter(BrokerImage::isActive)
        .map(BrokerImage::nodeId)
        .limit(limit)
        .toList();
  }

  private static Future<JsonObject> ask(
      Cluster cluster, List<String> brokers, JsonObject request, String lastFailure) {
    if (brokers.isEmpty()) {
      return Future.failedFuture(new RegistryException(RegistryException.UNREACHABLE, lastFailure));
    }
    return cluster
        .ask(brokers.get(0), Registries.PASSED_CALL, request)
        .recover(
            cause -> ask(cluster, brokers.subList(1, brokers.size()), request, cause.getMessage()));
  }

  /** The broker's side. */
  static Future<Buffer> answer(Vertx vertx, Registry registry, Buffer passed) {
    JsonObject request = new JsonObject(passed);
    Buffer body = request.getJsonObject("body").toBuffer();
    return RestApi.answer(
            vertx, registry, request.getString("method"), request.getString("uri"), body, true)
        .map(answer -> answer instanceof Stream<?> items ? new JsonArray(items.toList()) : answer)
        .map(answer -> fitting(JsonObject.of("answer", answer).toBuffer()))
        .recover(
            cause ->
                cause instanceof RegistryException refusal
                    ? Future.succeededFuture(RestApi.error(refusal).toBuffer())
                    : Future.failedFuture(cause));
  }

  private static Buffer fitting(Buffer reply) {
    if (reply.length() > ReportFrame.MAX_BYTES) {
      throw new RegistryException(
          TOO_LARGE, "These schemas are too large for one message between nodes. Ask a broker.");
    }
    return reply;
  }

  @Override
  public String toString() {
    return "A broker";
  }
}
