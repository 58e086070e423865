package io.gofka.tools.admin;

import io.gofka.client.admin.AdminCalls;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.Cluster;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.GofkaField.Flag;
import io.gofka.protocol.message.UnregisterBrokerRequest;
import io.gofka.protocol.message.UnregisterControllerRequest;
import io.smallrye.mutiny.Uni;
import java.util.function.Consumer;

/** Unregisters nodes. Each request is sent only once. */
public final class Registrations {
  private final Cluster cluster;

  Registrations(Cluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Gofka refuses with INVALID_REPLICA_ASSIGNMENT if the broker has a replica. Other controllers
   * don't check that.
   *
   * @return whether the controller says that the broker has a cordon now
   */
  public Uni<Boolean> removeEmptyBroker(int id) {
    var call =
        Call.of(
            new UnregisterBrokerRequest()
                .brokerId(id)
                .unknownTaggedFields(Flag.ONLY_IF_SAFE.fields()));
    return send(call, answer -> AdminCalls.check(answer.errorCode(), answer.errorMessage()))
        .map(answer -> Flag.IS_CORDONED.isIn(answer.unknownTaggedFields()));
  }

  /** The cluster refuses that for a voter. */
  public Uni<Void> removeController(int id) {
    var call = Call.of(new UnregisterControllerRequest().controllerId(id));
    return send(call, answer -> AdminCalls.check(answer.errorCode(), answer.errorMessage()))
        .replaceWithVoid();
  }

  private <R extends ApiMessage> Uni<R> send(Call<R> call, Consumer<R> check) {
    return cluster
        .loop()
        .uniWithCause(
            () ->
                cluster
                    .askOnce(call)
                    .map(
                        answer -> {
                          check.accept(answer);
                          return answer;
                        }));
  }
}
