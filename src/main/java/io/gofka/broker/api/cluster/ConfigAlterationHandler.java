package io.gofka.broker.api.cluster;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.command.Alteration;
import io.gofka.metadata.command.Alteration.Change;
import io.gofka.metadata.command.Alteration.Replacement;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.ApiMessage;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What AlterConfigs and IncrementalAlterConfigs have in common: levels of this broker's loggers are
 * changed here, and the other resources go to the controller in one request of the same kind. The
 * response has the resources in the order of the request.
 *
 * @param <Q> request
 */
abstract class ConfigAlterationHandler<Q extends ApiMessage> implements ApiHandler<Q> {
  /** What became of one resource; the message is null without error. */
  record Outcome(short errorCode, String message) {
    private static final Outcome DONE = new Outcome(ErrorCode.NONE.code(), null);

    private static Outcome refused(ApiException error) {
      return new Outcome(error.errorCode().code(), error.getMessage());
    }
  }

  /** Settings that this broker can hold only if its machine lets it. */
  private static final Set<String> ON_SOCKETS =
      Set.of("listeners", "listener.security.protocol.map", "max.connections.per.ip.overrides");

  /**
   * One resource of a request.
   *
   * @param wanted what it asks for; throws what is wrong with that
   */
  record Asked(byte typeCode, String name, Supplier<Alteration> wanted) {
    ConfigResource configResource() {
      return new ConfigResource(ConfigResource.Type.of(typeCode), name);
    }
  }

  final BrokerContext broker;
  private final BrokerLoggers loggers;

  ConfigAlterationHandler(BrokerContext broker, BrokerLoggers loggers) {
    this.broker = broker;
    this.loggers = loggers;
  }

  abstract List<Asked> resources(Q request);

  abstract boolean validateOnly(Q request);

  /** Asks the active controller for the resources at these positions; answers in their order. */
  abstract Future<List<Outcome>> askController(
      Q request, List<Integer> positions, RequestContext client);

  /** With one outcome for each resource of the request. */
  abstract ApiMessage response(Q request, List<Outcome> outcomes);

  @Override
  public final Future<Reply> handle(Q request, RequestContext client) {
    List<Asked> asked = resources(request);
    Map<ConfigResource, Integer> times = new HashMap<>();
    asked.forEach(one -> times.merge(one.configResource(), 1, Integer::sum));
    Outcome[] outcomes = new Outcome[asked.size()];
    List<Integer> forController = new ArrayList<>();
    Future<Void> checked = Future.succeededFuture();
    for (int i = 0; i < outcomes.length; i++) {
      Asked one = asked.get(i);
      int position = i;
      try {
        Alteration alteration = check(one, times.get(one.configResource()), client);
        if (one.configResource().type() == ConfigResource.Type.BROKER_LOGGER) {
          alterLoggers(alteration, validateOnly(request));
          outcomes[position] = Outcome.DONE;
        } else if (concernsSockets(alteration)) {
          checked =
              checked
                  .compose(
                      next -> broker.bus().request(CommandAddresses.CHECK_ALTERATION, alteration))
                  .onSuccess(possible -> forController.add(position))
                  .otherwise(
                      cause -> {
                        outcomes[position] = refused(cause);
                        return null;
                      });
        } else {
          forController.add(position);
        }
      } catch (ApiException refused) {
        outcomes[position] = Outcome.refused(refused);
      }
    }
    return checked
        .compose(next -> store(request, forController, outcomes, client))
        .map(stored -> Reply.of(response(request, Arrays.asList(outcomes))));
  }

  @Override
  public final ApiMessage errorResponse(Q request, ApiException error) {
    return response(
        request, Collections.nCopies(resources(request).size(), Outcome.refused(error)));
  }

  /** Fills in the outcomes at these positions. */
  private Future<Void> store(
      Q request, List<Integer> positions, Outcome[] outcomes, RequestContext client) {
    if (positions.isEmpty()) {
      return Future.succeededFuture();
    }
    Collections.sort(positions);
    return askController(request, positions, client)
        .map(
            stored -> {
              for (int i = 0; i < positions.size(); i++) {
                outcomes[positions.get(i)] = stored.get(i);
              }
              return null;
            });
  }

  private static Outcome refused(Throwable cause) {
    if (cause instanceof ApiException refused) {
      return Outcome.refused(refused);
    }
    throw new IllegalStateException(cause);
  }

  private Alteration check(Asked one, int times, RequestContext client) {
    if (times > 1) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST, "resource '" + one.name + "' stands twice in the request");
    }
    Alteration wanted = one.wanted.get();
    OwnConfigResource.require(
        broker, client, operation(one.configResource()), one.configResource());
    requireConcern(one.configResource(), one.typeCode);
    return wanted;
  }

  /** At a controller's listener, levels of loggers are a matter of the cluster's nodes. */
  private Operation operation(ConfigResource resource) {
    return resource.type() == ConfigResource.Type.BROKER_LOGGER
            && broker.endpointType() == EndpointType.CONTROLLERS
        ? Operation.CLUSTER_ACTION
        : Operation.ALTER_CONFIGS;
  }

  private void requireConcern(ConfigResource resource, byte typeCode) {
    switch (resource.type()) {
      case BROKER -> {
        if (broker.endpointType() == EndpointType.BROKERS) { // A controller knows every broker.
          OwnConfigResource.requireOwnOrAll(broker.brokerId(), resource.name());
        }
      }
      case BROKER_LOGGER -> OwnConfigResource.requireOwn(broker.brokerId(), resource.name());
      case UNKNOWN ->
          throw new ApiException(
              ErrorCode.INVALID_REQUEST, "there are no resources of type " + typeCode);
      default -> {} // The controller knows which topics, groups and subscriptions there may be.
    }
  }

  private void alterLoggers(Alteration alteration, boolean validateOnly) {
    if (!(alteration instanceof Change change)) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "levels of loggers are changed one by one (IncrementalAlterConfigs)");
    }
    loggers.alter(change.operations(), validateOnly);
  }

  /** Only this broker knows whether it can listen somewhere: a controller would store anything. */
  private boolean concernsSockets(Alteration alteration) {
    return broker.endpointType() == EndpointType.BROKERS
        && alteration.resource().type() == ConfigResource.Type.BROKER
        && switch (alteration) {
          case Change change ->
              change.operations().stream().anyMatch(each -> ON_SOCKETS.contains(each.name()));
          case Replacement replacement ->
              !Collections.disjoint(
                  ON_SOCKETS,
                  Stream.of(
                          replacement.overrides(),
                          broker.image().get().overrides(alteration.resource()))
                      .flatMap(overrides -> overrides.keySet().stream())
                      .toList());
        };
  }
}
