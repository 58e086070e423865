package io.gofka.system.operators;

import io.gofka.system.operators.Violation.Rule;
import io.gofka.system.process.Await;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.errors.PolicyViolationException;

/** What the admin API does to topics. A step returns false if it is skipped or refused. */
final class TopicSteps {

  private final Deployment deployment;
  private final RestoreSteps restores;
  private final MirrorSteps mirrors;

  TopicSteps(Deployment deployment, RestoreSteps restores, MirrorSteps mirrors) {
    this.deployment = deployment;
    this.restores = restores;
    this.mirrors = mirrors;
  }

  boolean create(Step.Create step) throws Exception {
    if (deployment.topics.containsKey(step.topic())) {
      return false;
    }
    Site site = deployment.home(step.topic());
    site.start();
    Map<String, String> settings = new TreeMap<>(step.settings());
    settings.values().removeIf(Step.DEFAULT::equals);
    site.createTopic(step.topic(), step.partitions(), settings);
    deployment.topics.put(
        step.topic(), new TopicModel(step.topic(), step.partitions(), site.settings(step.topic())));
    return true;
  }

  boolean configure(TopicModel topic, Map<String, String> changes) throws Exception {
    Site site = deployment.home(topic.name);
    Optional<RestoreSteps.Uploads> uploads =
        changes.containsKey("remote.storage.enable") ? restores.uploads(topic) : Optional.empty();
    boolean isAccepted = site.alter(Site.topic(topic.name), changes);
    site.awaitMetadata();
    TopicSettings next = site.settings(topic.name);
    Map<String, String> expected = new TreeMap<>(topic.settings().values());
    if (isAccepted) {
      expected.putAll(changes);
    }
    expected.forEach(
        (name, value) ->
            Violation.unless(
                Step.DEFAULT.equals(value) || Objects.equals(value, next.values().get(name)),
                Rule.WRONG_ANSWER,
                name + " is " + next.values().get(name) + ", not " + value));
    mirrors.awaitSettings(topic, next);
    if (!next.isTiered()) {
      uploads.ifPresent(it -> restores.onGivenUp(it, topic));
    }
    topic.onConfigured(next);
    return isAccepted;
  }

  /** Changes settings as a part of another step, unless the cluster refuses them. */
  static void attemptChange(Site site, TopicModel topic, String settings) throws Exception {
    site.alter(Site.topic(topic.name), Scenario.pairs(settings));
    site.awaitMetadata();
    topic.onConfigured(site.settings(topic.name));
  }

  boolean configureBrokers(Map<String, String> changes) throws Exception {
    if (!deployment.main.alter(Site.broker(""), changes)) {
      return false;
    }
    deployment.main.awaitMetadata();
    for (TopicModel topic : deployment.mainTopics()) {
      topic.onConfigured(deployment.main.settings(topic.name));
    }
    return true;
  }

  boolean addPartition(TopicModel topic) throws Exception {
    Site site = deployment.home(topic.name);
    topic.addPartition();
    site.increasePartitions(topic.name, topic.partitions().size());
    return true;
  }

  boolean deleteRecords(TopicModel topic, int percent) throws Exception {
    Site site = deployment.home(topic.name);
    for (var partition : topic.partitions().entrySet()) {
      long before = partition.getValue().endOffset() * percent / 100;
      site.awaitOffset(partition.getKey(), OffsetSpec.latest(), before);
      var records = Map.of(partition.getKey(), RecordsToDelete.beforeOffset(before));
      if (!Site.request(
          () -> site.admin().deleteRecords(records).all(), PolicyViolationException.class)) {
        Violation.unless(
            !topic.settings().deletes(), Rule.COMMAND_FAILED, "DeleteRecords is refused");
        return false;
      }
      partition.getValue().onRecordsDeleted(before);
    }
    return true;
  }

  boolean delete(TopicModel topic) throws Exception {
    if (deployment.isMirrored(topic.name)) {
      mirrors.copyAgain();
      return true;
    }
    Site site = deployment.home(topic.name);
    Optional<RestoreSteps.Uploads> uploads = restores.uploads(topic);
    site.deleteTopic(topic.name);
    uploads.ifPresent(it -> restores.onGivenUp(it, topic));
    deployment.topics.remove(topic.name);
    return true;
  }

  boolean read(TopicModel topic) throws Exception {
    new TopicCheck(deployment.home(topic.name), topic).run();
    if (deployment.isMirrored(topic.name)) {
      mirrors.checkCopy();
    }
    return true;
  }

  boolean settle(TopicModel topic) throws Exception {
    Site site = deployment.home(topic.name);
    awaitUploads(site, topic);
    awaitRetention(site, topic);
    if (topic.settings().compacts()) {
      new TopicCheck(site, topic).runRepeatedly();
    }
    return read(topic);
  }

  /** Waits until retention has removed what the settings promise to remove soon. */
  static void awaitRetention(Site site, TopicModel topic) {
    TopicSettings settings = topic.settings();
    topic
        .partitions()
        .forEach(
            (partition, model) -> {
              if (model.canExpireWholly(System.currentTimeMillis())) {
                if (settings.retention().isShort()) {
                  site.awaitOffset(partition, OffsetSpec.earliest(), model.endOffset());
                } else if (settings.uploadsSoon()
                    && settings.deletes()
                    && settings.localRetention().isShort()) {
                  site.awaitOffset(partition, OffsetSpec.earliestLocal(), model.endOffset());
                }
              }
            });
  }

  static void awaitUploads(Site site, TopicModel topic) {
    if (topic.settings().uploadsSoon()) {
      topic
          .partitions()
          .forEach(
              (partition, model) ->
                  Await.until(
                      () ->
                          "the upload of "
                              + partition
                              + "; "
                              + site.attempt("tiered " + topic.name),
                      () -> {
                        topic.allowCleanup();
                        long end = model.requiredEndOffset(model.stableEndOffset());
                        return site.offset(partition, OffsetSpec.latestTiered()) + 1 >= end
                            || site.offset(partition, OffsetSpec.earliest()) >= end;
                      }));
    }
  }
}
