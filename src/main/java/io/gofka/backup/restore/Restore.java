package io.gofka.backup.restore;

import io.gofka.backup.BackupException;
import io.gofka.backup.Progress;
import io.gofka.backup.format.SavedTopic;
import io.gofka.backup.restore.RestoreTarget.Created;
import io.gofka.backup.restore.RestoreTarget.Refusal;
import io.gofka.backup.restore.RestoreTarget.Unfinished;
import io.gofka.backup.store.ChainReader;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.mirror.plan.GroupView;
import io.gofka.protocol.message.UpdateRestoreRequest;
import io.gofka.protocol.message.UpdateRestoreRequest.RestoredSetting;
import io.gofka.protocol.message.UpdateRestoreRequest.RestoredTopic;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Carries out a plan, with the steps that the package describes. Each step may be repeated. */
public final class Restore {
  /** Partitions and settings in one request; the controller does nothing else meanwhile. */
  private static final int MAX_CHANGES = 1_000;

  /**
   * @param topics how many are restored
   * @param groups how many have got offsets
   * @param skipped sentences on the topics and groups that are not restored
   * @param omittedSettings that the cluster has not taken
   */
  public record Outcome(
      int topics, int groups, List<String> skipped, List<String> omittedSettings) {}

  private final List<String> skipped = new ArrayList<>();
  private final RestorePlan plan;
  private final ChainReader chains;
  private final RestoreTarget target;
  private final Progress progress;

  public Restore(RestorePlan plan, ChainReader chains, RestoreTarget target, Progress progress) {
    this.plan = plan;
    this.chains = chains;
    this.target = target;
    this.progress = progress;
  }

  public Outcome carryOut() {
    skipped.addAll(plan.skipped());
    if (plan.topics().isEmpty()) {
      int groups = commit(target.topics());
      return new Outcome(0, groups, skipped, List.of());
    }
    if (!plan.isContinued()) {
      target.begin(plan.restore(), plan.point().toString(), plan.backupClusterId());
    }
    Map<String, Created> created = create();
    Map<UUID, RestorePlan.Topic> copying = new LinkedHashMap<>();
    plan.topics().stream()
        .filter(it -> created.containsKey(it.name()))
        .filter(it -> created.get(it.name()).state() == State.COPYING)
        .forEach(it -> copying.put(created.get(it.name()).id(), it));
    new LogWriter(target, plan.restore(), progress).write(copying, chains);
    int groups =
        commit(
            copying.entrySet().stream()
                .collect(Collectors.toMap(it -> it.getValue().name(), Map.Entry::getKey)));
    List<String> omitted = new ArrayList<>();
    requests(
            true,
            copying.entrySet().stream().map(it -> finished(it.getKey(), it.getValue())).toList())
        .forEach(request -> omitted.addAll(target.update(request)));
    if (!created.isEmpty()) {
      awaitPromotion(created.values().stream().map(Created::id).toList());
    }
    target.remove(plan.restore());
    return new Outcome(created.size(), groups, skipped, omitted);
  }

  /** A topic with many partitions gets them in steps, because the controller limits a request. */
  private Map<String, Created> create() {
    Set<String> refused = new HashSet<>();
    List<RestoredTopic> steps = List.of();
    while (true) {
      Map<String, Created> created =
          await(steps.stream().filter(it -> !refused.contains(it.name())).toList());
      steps =
          plan.topics().stream()
              .filter(topic -> !refused.contains(topic.name()))
              .flatMap(topic -> nextStep(topic, created.get(topic.name())).stream())
              .toList();
      if (steps.isEmpty()) {
        return created;
      }
      requests(false, steps).forEach(request -> create(request, refused));
    }
  }

  /** An answer names only the first refusal, so the topics are then asked for one by one. */
  private void create(UpdateRestoreRequest request, Set<String> refused) {
    try {
      var _ = target.update(request);
    } catch (Refusal refusal) {
      RestoredTopic first = request.topics().get(0);
      if (request.topics().size() > 1) {
        request.topics().forEach(it -> create(requests(false, List.of(it)).get(0), refused));
      } else if (first.grows()) {
        throw refusal; // The half-created topic belongs to the restore.
      } else {
        refused.add(first.name());
        skipped.add(refusal.about("Topic", first.name()));
      }
    }
  }

  /**
   * @param created null if the topic is missing
   */
  private static Optional<RestoredTopic> nextStep(RestorePlan.Topic topic, Created created) {
    int wanted = topic.saved().partitions().size();
    if (created == null) {
      return Optional.of(withoutRetention(topic).partitions(Math.min(wanted, MAX_CHANGES)));
    }
    var growth = new RestoredTopic().name(topic.name()).topicId(created.id()).grows(true);
    return Optional.of(growth.partitions(Math.min(wanted, created.partitions() + MAX_CHANGES)))
        .filter(any -> created.partitions() < wanted);
  }

  /** Waits until the restore shows with these topics. */
  private Map<String, Created> await(List<RestoredTopic> topics) {
    var patience = new Patience(target);
    while (true) {
      Optional<Unfinished> found = target.find(plan.restore());
      if (found.filter(it -> !it.point().equals(plan.point().toString())).isPresent()) {
        throw new BackupException(
            BackupException.Kind.REFUSED,
            "Another command restores the point " + found.get().point() + ".");
      }
      if (found.filter(it -> topics.stream().allMatch(topic -> has(it, topic))).isPresent()) {
        return found.get().topics();
      }
      patience.pause("The brokers don't show the restore or its topics.");
    }
  }

  private static boolean has(Unfinished restore, RestoredTopic topic) {
    Created created = restore.topics().get(topic.name());
    return created != null && created.partitions() >= topic.partitions();
  }

  private static RestoredTopic withoutRetention(RestorePlan.Topic topic) {
    return request(topic, RestoredRetention.UNLIMITED.changed()).topicId(topic.saved().id());
  }

  private static RestoredTopic finished(UUID id, RestorePlan.Topic topic) {
    return request(topic, topic.retention().changed()).topicId(id);
  }

  private static RestoredTopic request(RestorePlan.Topic topic, Map<String, String> changed) {
    SavedTopic saved = topic.saved();
    var request =
        new RestoredTopic()
            .name(topic.name())
            .partitions(saved.partitions().size())
            .replicationFactor((short) saved.replicas());
    Map<String, String> settings = new TreeMap<>(saved.settings().effective());
    settings.putAll(changed);
    settings.forEach(
        (key, value) ->
            request
                .configs()
                .add(
                    new RestoredSetting()
                        .key(key)
                        .value(value)
                        .overridden(saved.settings().overridden().contains(key))));
    return request;
  }

  private List<UpdateRestoreRequest> requests(boolean finishes, List<RestoredTopic> topics) {
    List<UpdateRestoreRequest> requests = new ArrayList<>();
    Deque<RestoredTopic> rest = new ArrayDeque<>(topics);
    while (!rest.isEmpty()) {
      var request = new UpdateRestoreRequest().name(plan.restore()).finishes(finishes);
      for (long changes = 0;
          !rest.isEmpty() && (changes == 0 || changes + changes(rest.peek()) <= MAX_CHANGES); ) {
        changes += changes(rest.peek());
        request.topics().add(rest.remove());
      }
      requests.add(request);
    }
    return requests;
  }

  private static long changes(RestoredTopic topic) {
    return (long) topic.partitions() + topic.configs().size();
  }

  /** Returns how many groups have got their offsets. */
  private int commit(Map<String, UUID> topicIds) {
    return commit(plan.groups(), topicIds, target::commit)
        + commit(plan.shareGroups(), topicIds, target::setStartOffsets);
  }

  private int commit(
      Map<String, Map<TopicPartition, GroupView.Offset>> groups,
      Map<String, UUID> topicIds,
      BiConsumer<String, Map<TopicIdPartition, GroupView.Offset>> send) {
    int count = 0;
    for (var group : groups.entrySet()) {
      Map<TopicIdPartition, GroupView.Offset> offsets = new TreeMap<>();
      group
          .getValue()
          .forEach(
              (at, offset) -> {
                if (topicIds.containsKey(at.topic())) {
                  offsets.put(
                      new TopicIdPartition(topicIds.get(at.topic()), at.topic(), at.partition()),
                      offset);
                }
              });
      try {
        if (!offsets.isEmpty()) {
          send.accept(group.getKey(), offsets);
          count++;
        }
      } catch (Refusal refusal) {
        skipped.add(
            refusal.about("Group", group.getKey())
                + " Remove the cause, and restore the group with --group before its members start.");
      }
    }
    return count;
  }

  private void awaitPromotion(List<UUID> topicIds) {
    var patience = new Patience(target);
    List<String> waiting = target.waitingForPromotion(plan.restore(), topicIds);
    while (!waiting.isEmpty()) {
      patience.pause(waiting.get(0));
      List<String> next = target.waitingForPromotion(plan.restore(), topicIds);
      patience = next.equals(waiting) ? patience : new Patience(target);
      waiting = next;
    }
  }
}
