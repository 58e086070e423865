package io.gofka.backup.api;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.decision.MirrorOwnership;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.mirror.plan.MirroredSettings;
import io.gofka.mirror.plan.SourceView;
import io.gofka.mirror.plan.StricterSettings;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.message.UpdateMirrorCommand;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredConfig;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredCreation;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredGrowth;
import io.gofka.protocol.message.UpdateRestoreRequest;
import io.gofka.protocol.message.UpdateRestoreRequest.RestoredSetting;
import io.gofka.protocol.message.UpdateRestoreRequest.RestoredTopic;
import io.gofka.protocol.message.UpdateRestoreResponse;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** UpdateRestore, Gofka's own key 20080, version 0: create or finish the topics of a restore. */
final class UpdateRestoreHandler implements ApiHandler<UpdateRestoreRequest> {
  private final BrokerContext broker;

  UpdateRestoreHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(UpdateRestoreRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.ALTER);
    ClusterImage image = broker.image().get();
    MirrorImage restore = RestoreApis.restore(image, request.name());
    var answer = new UpdateRestoreResponse();
    var change = command(restore);
    var ending = command(restore);
    for (RestoredTopic topic : request.topics()) {
      List<MirroredConfig> configs = configs(topic, image, answer.omitted());
      if (topic.grows()) {
        change
            .growths()
            .add(new MirroredGrowth().topicId(topic.topicId()).partitions(topic.partitions()));
      } else if (!request.finishes()) {
        change
            .creations()
            .add(
                new MirroredCreation()
                    .name(topic.name())
                    .sourceTopicId(topic.topicId())
                    .partitions(topic.partitions())
                    .replicationFactor(topic.replicationFactor())
                    .timestampMs(Clock.SYSTEM.timestampMs())
                    .configs(configs));
      } else if (!hasEnded(image, topic.topicId())) {
        change
            .settings()
            .add(
                new UpdateMirrorCommand.MirroredSettings()
                    .topicId(topic.topicId())
                    .configs(configs));
        ending.endings().add(topic.topicId());
      }
    }
    // Send two commands, so that refused settings prevent the promotion.
    return send(change, context)
        .compose(done -> request.finishes() ? send(ending, context) : Future.succeededFuture())
        .map(done -> Reply.of(answer));
  }

  private static boolean hasEnded(ClusterImage image, UUID topicId) {
    return image
        .mirrors()
        .topic(topicId)
        .filter(it -> it.state() != MirroredTopicImage.State.COPYING)
        .isPresent();
  }

  private static UpdateMirrorCommand command(MirrorImage restore) {
    return new UpdateMirrorCommand().mirror(restore.name()).mirrorVersion(restore.version());
  }

  /** Unlike a mirrored topic, a restored topic also keeps its own values that are less durable. */
  private List<MirroredConfig> configs(
      RestoredTopic topic, ClusterImage image, List<String> omitted) {
    var source = new SourceView.Settings(new HashMap<>(), new HashSet<>());
    Map<String, String> overrides = new TreeMap<>();
    for (RestoredSetting setting : topic.configs()) {
      source.effective().put(setting.key(), setting.value());
      if (setting.overridden()) {
        source.overridden().add(setting.key());
        if (MirrorOwnership.isLocal(setting.key())
            && !setting.key().endsWith(".throttled.replicas")) {
          overrides.put(setting.key(), setting.value());
        }
      }
    }
    TopicConfigs.KEYS.validate(overrides).forEach(error -> overrides.remove(error.key()));
    int replicas = Math.min(topic.replicationFactor(), image.brokers().size());
    StricterSettings.of(source.effective(), broker.config().get(), replicas)
        .forEach(overrides::putIfAbsent);
    var taken = MirroredSettings.of(topic.name(), source, image, broker.config().get());
    taken.omitted().forEach(setting -> omitted.add(topic.name() + ": " + setting));
    overrides.putAll(taken.overrides());
    Set<String> dropped = new TreeSet<>(source.overridden());
    dropped.removeAll(overrides.keySet());
    dropped.remove(MirroredSettings.TIMESTAMP_DIFFERENCE); // It has become the two newer limits.
    dropped.stream()
        .map(key -> topic.name() + ": " + key + "=" + source.effective().get(key))
        .filter(setting -> !omitted.contains(setting))
        .forEach(omitted::add);
    return overrides.entrySet().stream()
        .map(it -> new MirroredConfig().key(it.getKey()).value(it.getValue()))
        .toList();
  }

  private Future<Void> send(UpdateMirrorCommand command, RequestContext client) {
    return broker
        .askController(Commands.UPDATE_MIRROR, command, Command.DEFAULT_TIMEOUT_MS, client)
        .map(
            reply -> {
              if (reply.refusals().isEmpty()) {
                return null;
              }
              var first = reply.refusals().get(0);
              throw new ApiException(
                  ErrorCode.of(first.errorCode()),
                  "topic '" + first.name() + "': " + first.errorMessage());
            });
  }
}
