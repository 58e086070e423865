package io.gofka.mirror.plan;

import io.gofka.metadata.image.MirroredTopicImage.StopReason;
import io.gofka.protocol.message.UpdateMirrorCommand;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredCompletion;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredConfig;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredCreation;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredGrowth;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredSettings;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredStop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The commands for the steps of a plan, apart from those for group offsets and ACLs. */
public final class TopicUpdates {
  /**
   * Partitions and settings in one command, unless a single step has more. Well below the
   * controller's limit, because it executes no other command meanwhile.
   */
  static final int MAX_CHANGES = 1_000;

  private final String mirror;
  private final long version;
  private final List<UpdateMirrorCommand> commands = new ArrayList<>();
  private long changesInLast;

  private TopicUpdates(String mirror, long version) {
    this.mirror = mirror;
    this.version = version;
  }

  /**
   * @param timestampMs wall clock: when the copy of the new topics begins
   */
  public static List<UpdateMirrorCommand> of(String mirror, MirrorPlan plan, long timestampMs) {
    TopicUpdates updates = new TopicUpdates(mirror, plan.version());
    plan.steps().forEach(step -> updates.add(step, timestampMs));
    return updates.commands;
  }

  private void add(Step step, long timestampMs) {
    switch (step) {
      case Step.CreateTopic create -> {
        MirroredCreation creation =
            new MirroredCreation()
                .name(create.topic())
                .sourceTopicId(create.sourceTopicId())
                .partitions(create.partitions())
                .replicationFactor((short) create.replicas())
                .timestampMs(timestampMs)
                .configs(configs(create.settings()));
        withRoomFor((long) create.partitions() + create.settings().size())
            .creations()
            .add(creation);
      }
      case Step.AddPartitions add ->
          withRoomFor(add.partitions())
              .growths()
              .add(new MirroredGrowth().topicId(add.topicId()).partitions(add.partitions()));
      case Step.SetSettings set -> {
        List<MirroredConfig> configs = configs(set.set());
        set.removed().forEach(key -> configs.add(new MirroredConfig().key(key).value(null)));
        withRoomFor(configs.size())
            .settings()
            .add(new MirroredSettings().topicId(set.topicId()).configs(configs));
      }
      case Step.StopTopic stop -> {
        MirroredStop deleted = new MirroredStop().reason(StopReason.DELETED.code());
        withRoomFor(1).stops().add(deleted.topicId(stop.topicId()).detail(stop.detail()));
      }
      case Step.SetCompleteAt at ->
          withRoomFor(1)
              .completions()
              .add(new MirroredCompletion().topicId(at.topicId()).timestampMs(at.completeAtMs()));
      case Step.MarkUnsure mark -> withRoomFor(1).unsure().add(mark.topicId());
      case Step.CommitOffsets _,
          Step.SetStartOffsets _,
          Step.SetGroupSetting _,
          Step.ChangeAcls _ -> {}
    }
  }

  private UpdateMirrorCommand withRoomFor(long changes) {
    if (commands.isEmpty() || changesInLast + changes > MAX_CHANGES) {
      commands.add(new UpdateMirrorCommand().mirror(mirror).mirrorVersion(version));
      changesInLast = 0;
    }
    changesInLast += changes;
    return commands.get(commands.size() - 1);
  }

  private static List<MirroredConfig> configs(Map<String, String> settings) {
    List<MirroredConfig> configs = new ArrayList<>();
    settings.forEach((key, value) -> configs.add(new MirroredConfig().key(key).value(value)));
    return configs;
  }
}
