package io.gofka.dashboard.registry;

import io.gofka.cluster.rpc.report.ReportFrame;
import io.gofka.common.ErrorCode;
import io.gofka.dashboard.call.Refused;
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
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Takes the registry's requests from a node that is no broker to a broker, over the connections
 * between nodes. The sending node has checked the caller's rights.
 */
final class BrokerTransport implements Transport {
  private static final int TOO_LARGE = 413;

  /** Every other POST only looks a schema up, or checks it. */
  private static final Pattern REGISTER = Pattern.compile("/subjects/[^/?]+/versions(\\?.*)?");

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
        .compose(
            cluster ->
                ask(
                    cluster,
                    brokers(cluster, attempts),
                    request,
                    isChange(method, uri),
                    unreachable("No broker runs.")))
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

  private static boolean isChange(HttpMethod method, String uri) {
    return method.equals(HttpMethod.POST)
        ? REGISTER.matcher(uri).matches()
        : !method.equals(HttpMethod.GET);
  }

  /**
   * @param refusal for the case that none of these brokers answers
   */
  private static Future<JsonObject> ask(
      Cluster cluster,
      List<String> brokers,
      JsonObject request,
      boolean isChange,
      RegistryException refusal) {
    if (brokers.isEmpty()) {
      return Future.failedFuture(refusal);
    }
    List<String> others = brokers.subList(1, brokers.size());
    return cluster
        .ask(brokers.get(0), Registries.PASSED_CALL, request)
        .recover(cause -> ask(cluster, others, request, isChange, after(refusal, cause, isChange)));
  }

  /** A later broker's failure says nothing about a change that an earlier broker has got. */
  private static RegistryException after(
      RegistryException earlier, Throwable cause, boolean isChange) {
    if (earlier.code() == RegistryException.TIMED_OUT) {
      return earlier;
    }
    return isChange
            && cause instanceof Refused refused
            && refused.code().equals(ErrorCode.REQUEST_TIMED_OUT.name())
        ? new RegistryException(
            RegistryException.TIMED_OUT,
            cause.getMessage()
                + " It is unknown whether the change was made. Check that before you try again.")
        : unreachable(cause.getMessage());
  }

  private static RegistryException unreachable(String why) {
    return new RegistryException(RegistryException.UNREACHABLE, why);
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
