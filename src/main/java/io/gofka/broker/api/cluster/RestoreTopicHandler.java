package io.gofka.broker.api.cluster;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.tier.restore.Borrowing;
import io.gofka.log.tier.restore.FoundFolder.Plan;
import io.gofka.log.tier.restore.RestoreQuery;
import io.gofka.log.tier.restore.RestoreVerticle;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.DeleteDelay;
import io.gofka.platform.config.RemoteConfig;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.message.RestoreTopicRequest;
import io.gofka.protocol.message.RestoreTopicResponse;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * RestoreTopic, Gofka's own key 20004, versions 0 and 1, which adds the choice of a history. This
 * broker searches the bucket, and the controller creates the topic. The list needs Alter, too: it
 * shows other clusters' topics.
 */
public final class RestoreTopicHandler implements ApiHandler<RestoreTopicRequest> {
  static final String NO_BUCKET =
      "The broker has no bucket: set remote.log.storage.system.enable=true and gofka.remote.bucket.";

  private final BrokerContext broker;

  public RestoreTopicHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(RestoreTopicRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.ALTER);
    Map<String, String> settings = new HashMap<>();
    request.configs().forEach(setting -> settings.put(setting.key(), setting.value()));
    var asked =
        new RestoreQuery(
            request.source(),
            Optional.ofNullable(request.history()),
            Optional.ofNullable(request.name()),
            request.replicationFactor(),
            settings,
            request.timeoutMs(),
            broker.image().get().brokers().size(),
            broker.image().get().tiers(),
            DeleteDelay.of(broker.image().get()),
            broker.config().get());
    if (RemoteConfig.of(asked.config()).isEmpty()) {
      throw new ApiException(ErrorCode.INVALID_REQUEST, NO_BUCKET);
    }
    if (request.source().isEmpty()) {
      return broker
          .bus()
          .request(RestoreVerticle.LIST_FOLDERS, asked)
          .map(
              it ->
                  Reply.of(
                      new RestoreTopicResponse()
                          .folders(it.folders())
                          .unexamined(it.unexamined())));
    }
    return broker
        .bus()
        .request(RestoreVerticle.PLAN_RESTORE, asked)
        .compose(plan -> restore(plan, context));
  }

  private Future<Reply> restore(Plan plan, RequestContext context) {
    return broker
        .askController(Commands.RESTORE_TOPIC, plan.command(), Command.DEFAULT_TIMEOUT_MS, context)
        .compose(created -> borrow(plan))
        .map(
            notes -> {
              plan.described().notes().addAll(notes);
              return Reply.of(new RestoreTopicResponse().folders(List.of(plan.described())));
            });
  }

  /** The topic exists already, so a failure is only a note. */
  private Future<List<String>> borrow(Plan plan) {
    return broker
        .bus()
        .request(RestoreVerticle.BORROW, new Borrowing(broker.image().get().clusterId(), plan))
        .otherwise(failure -> List.of(Borrowing.warning("The old cluster", failure)));
  }
}
