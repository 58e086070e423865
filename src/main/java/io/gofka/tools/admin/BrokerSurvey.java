package io.gofka.tools.admin;

import io.gofka.client.admin.Partial;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.Failures;
import io.gofka.client.connection.Fault;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Asks brokers the same question with one of Gofka's own requests. Each broker without an answer is
 * a fault.
 *
 * @param consequence of a missing answer, with {@code %s} for the broker's id
 * @param whenUnsupported the cause and remedy for a broker that doesn't know the request
 */
public record BrokerSurvey(String consequence, String whenUnsupported) {
  /** The answers in the order of the brokers. Fails only if the client's login is refused. */
  public <T> Uni<Partial<List<T>>> ask(
      List<ClusterDescription.Node> brokers, IntFunction<Uni<Partial<List<T>>>> question) {
    List<Uni<Partial<List<T>>>> asked = brokers.stream().map(it -> askOne(it, question)).toList();
    return asked.isEmpty()
        ? Uni.createFrom().item(new Partial<List<T>>(List.of(), List.of()))
        : Uni.join().all(asked).andFailFast().map(BrokerSurvey::joined);
  }

  private <T> Uni<Partial<List<T>>> askOne(
      ClusterDescription.Node node, IntFunction<Uni<Partial<List<T>>>> question) {
    if (node.broker().orElseThrow().fenced()) {
      Fault fenced =
          fault(
              node.id(),
              ErrorCode.BROKER_NOT_AVAILABLE,
              "the broker is fenced; start it, or check its network and its disk if it runs");
      return Uni.createFrom().item(new Partial<List<T>>(List.of(), List.of(fenced)));
    }
    return question
        .apply(node.id())
        .onFailure(cause -> !Failures.isDenied(Failures.original(cause)))
        .recoverWithItem(
            cause ->
                new Partial<List<T>>(
                    List.of(), List.of(faultOf(node.id(), Failures.original(cause)))));
  }

  public static <T> Partial<List<T>> joined(List<Partial<List<T>>> parts) {
    return new Partial<>(
        parts.stream().flatMap(part -> part.value().stream()).toList(),
        parts.stream().flatMap(part -> part.faults().stream()).distinct().toList());
  }

  private Fault faultOf(int brokerId, Throwable cause) {
    if (cause instanceof ClientException known
        && known.kind() == ClientException.Kind.UNSUPPORTED) {
      return fault(brokerId, ErrorCode.UNSUPPORTED_VERSION, whenUnsupported);
    }
    if (cause instanceof ApiException refused) {
      return fault(brokerId, refused.errorCode(), Failures.reason(refused));
    }
    return fault(
        brokerId,
        ErrorCode.BROKER_NOT_AVAILABLE,
        Fault.of(cause)
            .map(Fault::message)
            .orElse(
                "broker %s doesn't answer (%s); check that it runs"
                    .formatted(brokerId, Failures.reason(cause))));
  }

  public Fault fault(int brokerId, ErrorCode code, String why) {
    return new Fault(code, consequence.formatted(brokerId) + ": " + why, Set.of());
  }
}
