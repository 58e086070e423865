package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Uuids;
import io.gofka.metadata.command.Alteration;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.MirroredTopicImage.StopReason;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.UpdateMirrorCommand;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredCompletion;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredConfig;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredCreation;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredEnd;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredGrowth;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredPartitionEnd;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredSettings;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredSkip;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredStop;
import io.gofka.protocol.message.UpdateMirrorReply;
import io.gofka.protocol.message.UpdateMirrorReply.MirroredRefusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Decides one {@link io.gofka.metadata.command.Commands#UPDATE_MIRROR}: the changes that a mirror's
 * manager and the leaders of its partitions ask for. Each change sees those before it.
 *
 * <p>A sender may be outdated or repeat itself. So the command names the mirror's version and the
 * local ids of topics, leaders name their epoch, and a change that is made already succeeds.
 */
final class MirrorUpdate {
  private static final int NO_PARTITION = -1;
  private static final int MAX_DETAIL_LENGTH = 1_000;

  private final TopicDecisions topics;
  private final PartitionDecisions partitions;
  private final ConfigDecisions configs;
  private final TopicRules topicRules;
  private final UpdateMirrorCommand command;
  private final List<MetadataRecord> records = new ArrayList<>();
  private final List<MirroredRefusal> refusals = new ArrayList<>();
  private ClusterImage image;

  MirrorUpdate(
      TopicDecisions topics,
      PartitionDecisions partitions,
      ConfigDecisions configs,
      TopicRules topicRules,
      ClusterImage image,
      UpdateMirrorCommand command) {
    this.topics = topics;
    this.partitions = partitions;
    this.configs = configs;
    this.topicRules = topicRules;
    this.image = image;
    this.command = command;
  }

  Decision<UpdateMirrorReply> decide() {
    MirrorImage mirror = MirrorDecisions.existing(image, command.mirror());
    if (mirror.version() != command.mirrorVersion()) {
      throw new ApiException(
          ErrorCode.INVALID_UPDATE_VERSION,
          "mirror '%s' has version %s, not %s"
              .formatted(mirror.name(), mirror.version(), command.mirrorVersion()));
    }
    RequestLimits.check(changeCount());
    for (MirroredCreation creation : command.creations()) {
      try {
        create(mirror, creation);
      } catch (ApiException refused) {
        refuse(Uuids.ZERO, refused).name(creation.name());
      }
    }
    command.growths().forEach(growth -> change(growth.topicId(), topic -> grow(topic, growth)));
    command
        .settings()
        .forEach(wanted -> change(wanted.topicId(), topic -> configure(topic, wanted)));
    command.stops().forEach(stop -> change(stop.topicId(), topic -> stop(topic, stop)));
    command.skips().forEach(skip -> change(skip.topicId(), topic -> skip(topic, skip)));
    command.unsure().forEach(id -> change(id, this::becomeUnsure));
    command.completions().forEach(at -> change(at.topicId(), topic -> complete(topic, at)));
    int refusedBefore = refusals.size();
    command.endings().forEach(id -> change(id, this::checkMayEnd));
    if (refusals.size() == refusedBefore) {
      command.endings().forEach(id -> change(id, this::becomeEnding));
    }
    command.ends().forEach(end -> change(end.topicId(), topic -> onEnded(topic, end)));
    return new Decision<>(records, new UpdateMirrorReply().refusals(refusals));
  }

  private long changeCount() {
    long count =
        (long) command.stops().size()
            + command.skips().size()
            + command.unsure().size()
            + command.completions().size()
            + command.endings().size()
            + command.ends().size();
    for (MirroredCreation creation : command.creations()) {
      count += Math.max(1L, creation.partitions()) + creation.configs().size();
    }
    for (MirroredGrowth growth : command.growths()) {
      long present =
          image.topic(growth.topicId()).map(topic -> topic.partitions().size()).orElse(0);
      count += Math.max(1, growth.partitions() - present);
    }
    for (MirroredSettings settings : command.settings()) {
      count += Math.max(1, settings.configs().size());
    }
    return count;
  }

  private void create(MirrorImage mirror, MirroredCreation creation) {
    String name = creation.name();
    if (TopicImage.isInternal(name) || mirror.exclusions().contains(name)) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION,
          "topic '" + name + "' is not copied: it is internal, or was promoted");
    }
    if (image
        .topic(name)
        .flatMap(topic -> own(topic.id()))
        .filter(topic -> topic.sourceTopicId().equals(creation.sourceTopicId()))
        .isPresent()) {
      return;
    }
    if (creation.partitions() < 1 || creation.replicationFactor() < 1) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST, "a topic has at least one partition and one replica");
    }
    CreatableTopic wanted =
        new CreatableTopic()
            .name(name)
            .numPartitions(creation.partitions())
            .replicationFactor(
                (short) Math.min(creation.replicationFactor(), image.brokers().size()));
    for (MirroredConfig setting : creation.configs()) {
      wanted.configs().add(new CreatableTopicConfig().name(setting.key()).value(setting.value()));
    }
    add(topics.createOne(image, wanted));
    UUID id = image.topicsByName().get(name).id();
    put(
        MirroredTopicImage.copying(
                id, mirror.name(), creation.sourceTopicId(), creation.timestampMs())
            .withFirstProducerId(mirror.isRestore() ? image.firstSafeProducerId() : 0));
  }

  private void grow(MirroredTopicImage topic, MirroredGrowth growth) {
    requireState(topic, State.COPYING);
    if (growth.partitions() > local(topic).partitions().size()) {
      add(
          partitions.grow(
              image,
              new CreatePartitionsTopic()
                  .name(local(topic).name())
                  .count(growth.partitions())
                  .assignments(null)));
    }
  }

  private void configure(MirroredTopicImage topic, MirroredSettings wanted) {
    requireState(topic, State.COPYING);
    ConfigResource resource = ConfigResource.topic(local(topic).name());
    Map<String, String> overrides = new TreeMap<>(image.overrides(resource));
    for (MirroredConfig setting : wanted.configs()) {
      // A user may have chosen a local value since the sender looked.
      if (!MirrorOwnership.isLocal(setting.key())
          || !MirrorOwnership.hasOwnValue(overrides, setting.key())) {
        overrides.put(setting.key(), setting.value());
      }
    }
    overrides.values().removeIf(Objects::isNull);
    add(configs.decide(image, new Alteration.Replacement(resource, overrides)));
  }

  /** A stopped topic keeps its first reason. */
  private void stop(MirroredTopicImage topic, MirroredStop stop) {
    if (topic.state() == State.STOPPED) {
      return;
    }
    requireState(topic, State.COPYING);
    if (stop.partition() != NO_PARTITION) {
      // A replaced leader may have compared batches that were never committed.
      requireLeader(topic, stop.partition(), stop.leaderEpoch());
    }
    String detail = stop.detail().substring(0, Math.min(stop.detail().length(), MAX_DETAIL_LENGTH));
    put(topic.stopped(reason(stop.reason()), detail));
  }

  private static StopReason reason(byte code) {
    for (StopReason reason : StopReason.values()) {
      if (reason.code() == code && reason != StopReason.NONE) {
        return reason;
      }
    }
    throw new ApiException(
        ErrorCode.INVALID_REQUEST, "unknown reason " + code + " to stop a topic");
  }

  private void skip(MirroredTopicImage topic, MirroredSkip skip) {
    // A replaced leader doesn't know what its successor has copied.
    requireLeader(topic, skip.partition(), skip.leaderEpoch());
    put(topic.withSkip(skip.partition(), skip.startOffset(), skip.endOffset()));
  }

  private void becomeUnsure(MirroredTopicImage topic) {
    requireState(topic, State.COPYING);
    put(topic.unsureAt(command.unsureAtMs()));
  }

  /**
   * Catching up doesn't bring missed deletions back, so only a comparison moves the time of an
   * unsure topic, and only one that began after that time.
   */
  private void complete(MirroredTopicImage topic, MirroredCompletion completion) {
    requireState(topic, State.COPYING);
    if (completion.verified() && topic.unsure() && completion.timestampMs() <= topic.unsureAtMs()) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION,
          "the copy fell behind the source's cleaner during the comparison. Try again, at best after the producers have stopped");
    }
    if (completion.timestampMs() > topic.completeAtMs()
        && (completion.verified() || !topic.unsure())) {
      put(topic.withCompleteness(completion.timestampMs(), false));
    }
  }

  private void checkMayEnd(MirroredTopicImage topic) {
    boolean stopped = topic.state() == State.STOPPED;
    if (!command.force() && (stopped || (topic.state() == State.COPYING && topic.unsure()))) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION,
          "topic '%s' is %s promote it with --force"
              .formatted(local(topic).name(), stopped ? "stopped:" : "unsure: verify it, or"));
    }
  }

  /** A follower of the new leader epoch knows the state, so what it confirms is synced. */
  private void becomeEnding(MirroredTopicImage topic) {
    if (topic.state() == State.COPYING || topic.state() == State.STOPPED) {
      put(topic.with(State.ENDING, Set.of()));
      ElectionRules rules = topicRules.of(image, local(topic).name());
      List<PartitionImage> states = local(topic).partitions();
      List<MetadataRecord> epochs = new ArrayList<>();
      for (int i = 0; i < states.size(); i++) {
        var next = new PartitionChange(states.get(i), rules).withNewLeaderEpoch().result();
        epochs.add(ToRecord.partitionChange(topic.topicId(), i, next.orElseThrow()));
      }
      add(epochs);
    }
  }

  private void onEnded(MirroredTopicImage topic, MirroredEnd end) {
    if (topic.state() == State.PROMOTED) {
      return;
    }
    requireState(topic, State.ENDING);
    Set<Integer> ended = new TreeSet<>(topic.endedPartitions());
    for (MirroredPartitionEnd report : end.partitions()) {
      try {
        requireLeader(topic, report.partition(), report.leaderEpoch());
        ended.add(report.partition());
      } catch (ApiException refused) {
        refuse(topic.topicId(), refused).partition(report.partition());
      }
    }
    boolean all = ended.size() == local(topic).partitions().size();
    put(all ? topic.with(State.PROMOTED, Set.of()) : topic.with(State.ENDING, ended));
  }

  private void requireLeader(MirroredTopicImage topic, int partition, int leaderEpoch) {
    TopicRules.requireLeaderEpoch(local(topic), partition, leaderEpoch);
  }

  private void requireState(MirroredTopicImage topic, State state) {
    if (topic.state() != state) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION,
          "topic '%s' is %s, not %s".formatted(local(topic).name(), topic.state(), state));
    }
  }

  private void change(UUID topicId, Consumer<MirroredTopicImage> change) {
    try {
      change.accept(
          own(topicId)
              .orElseThrow(
                  () ->
                      new ApiException(
                          ErrorCode.UNKNOWN_TOPIC_ID,
                          "mirror '%s' has no topic with the id %s"
                              .formatted(command.mirror(), Uuids.toBase64(topicId)))));
    } catch (ApiException refused) {
      refuse(topicId, refused);
    }
  }

  private MirroredRefusal refuse(UUID topicId, ApiException why) {
    MirroredRefusal refusal =
        new MirroredRefusal()
            .topicId(topicId)
            .name(image.topic(topicId).map(TopicImage::name).orElse(""))
            .errorCode(why.errorCode().code())
            .errorMessage(why.getMessage());
    refusals.add(refusal);
    return refusal;
  }

  private Optional<MirroredTopicImage> own(UUID topicId) {
    return image.mirrors().topic(topicId).filter(topic -> topic.mirror().equals(command.mirror()));
  }

  private TopicImage local(MirroredTopicImage topic) {
    return image.topicsById().get(topic.topicId());
  }

  private void put(MirroredTopicImage topic) {
    if (!topic.equals(image.mirrors().topics().get(topic.topicId()))) {
      add(List.of(ToRecord.mirroredTopic(topic)));
    }
  }

  private void add(List<MetadataRecord> more) {
    image = ImageUpdate.apply(image, image.metadataOffset(), more).image();
    records.addAll(more);
  }
}
