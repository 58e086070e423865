package io.gofka.system.operators;

import static io.gofka.support.Hang.LONG_LIMIT;

import io.gofka.system.operators.Step.Delivery;
import io.gofka.system.operators.Step.Ending;
import io.gofka.system.operators.Step.Keys;
import io.gofka.system.operators.Step.Times;
import io.gofka.system.operators.Violation.Rule;
import io.gofka.system.process.Await;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/**
 * Moves {@link Step#MIRRORED_TOPIC} from the source to the main cluster. One model judges the topic
 * in both. A step returns false if it is skipped.
 */
final class MirrorSteps {
  private static final String TOPIC = Step.MIRRORED_TOPIC;
  private static final String GROUP = "readers";

  private final Deployment deployment;
  private final Site main;
  private final Site source;
  private final WriteSteps writes;

  /** A copy that is tiered stays tiered, whatever the source does. */
  private boolean isCopyTiered;

  /** Whether the copy may have moved records to the bucket while the source was not tiered. */
  private boolean wasTieredOnlyInCopy;

  MirrorSteps(Deployment deployment, WriteSteps writes) {
    this.deployment = deployment;
    this.main = deployment.main;
    this.source = deployment.source;
    this.writes = writes;
  }

  private TopicModel topic() {
    return deployment.topics.get(TOPIC);
  }

  boolean start() throws Exception {
    if (deployment.mirror != Deployment.MirrorState.NONE || topic() == null) {
      return false;
    }
    main.gofka("mirror create old --source " + source.bootstrap());
    deployment.mirror = Deployment.MirrorState.COPYING;
    awaitTopic();
    return true;
  }

  private void awaitTopic() throws Exception {
    isCopyTiered = false;
    wasTieredOnlyInCopy = false;
    awaitSettings(topic(), topic().settings());
    main.alter(Site.topic(TOPIC), Map.of("gofka.remote.upload.ms", "1"));
  }

  void copyAgain() throws Exception {
    main.deleteTopic(TOPIC);
    awaitTopic();
  }

  /** Waits until the topic's copy, if it has one, follows the source's settings. */
  void awaitSettings(TopicModel topic, TopicSettings settings) {
    if (deployment.isMirrored(topic.name)) {
      isCopyTiered |= settings.isTiered();
      wasTieredOnlyInCopy |= isTieredOnlyInCopy(settings);
      await("the settings " + settings, () -> follows(main.settings(TOPIC), settings));
      main.awaitMetadata();
    }
  }

  private boolean follows(TopicSettings copy, TopicSettings atSource) {
    return isTieredOnlyInCopy(atSource) ? copy.isTieredCopyOf(atSource) : copy.cleansLike(atSource);
  }

  private boolean isTieredOnlyInCopy(TopicSettings atSource) {
    return isCopyTiered && !atSource.isTiered();
  }

  private void await(String what, Callable<Boolean> condition) {
    Await.until(
        () ->
            "the mirror copies "
                + what
                + "; "
                + main.attempt("mirror old")
                + main.attempt("configs topic " + TOPIC),
        condition);
  }

  void checkCopy() throws Exception {
    await("all partitions", () -> main.partitions(TOPIC).size() == topic().partitions().size());
    topic()
        .partitions()
        .forEach(
            (partition, model) ->
                await(
                    "the start and end of " + partition,
                    () ->
                        main.offset(partition, OffsetSpec.earliest()) >= model.deletedBefore()
                            && main.offset(partition, OffsetSpec.latest())
                                >= source.offset(partition, OffsetSpec.latest())));
    if (topic().mayHaveRemovedTombstones()) {
      new TopicCheck(main, topic()).run(IsolationLevel.READ_UNCOMMITTED);
    } else {
      new TopicCheck(main, topic()).run();
    }
  }

  boolean outage(Ending ending) throws Exception {
    if (!deployment.isMirrored(TOPIC)) {
      return false;
    }
    main.awaitReplicas();
    main.end(ending);
    writes.write(source, topic(), Step.Write.ordinary(TOPIC));
    writes.write(
        source,
        topic(),
        new Step.Write(TOPIC, 12, Keys.UNIQUE, Times.NOW, "none", Delivery.COMMITTED));
    main.start();
    return true;
  }

  boolean promote(boolean force) throws Exception {
    if (!deployment.isMirrored(TOPIC)) {
      return false;
    }
    // A forced promotion accepts a copy that has missed tombstones.
    if (force && !topic().mayHaveRemovedTombstones()) {
      promoteWithoutSource();
    } else {
      promoteAsPlanned();
    }
    main.awaitMetadata();
    main.gofka("mirror remove old");
    main.awaitMetadata();
    deployment.mirror = Deployment.MirrorState.PROMOTED;
    TopicSettings settings = main.settings(TOPIC);
    TopicSettings atSource = topic().settings();
    Violation.unless(follows(settings, atSource), Rule.WRONG_ANSWER, "promoted with " + settings);
    topic().onConfigured(settings);
    if (wasTieredOnlyInCopy) {
      topic().onReplicaAdded();
    }
    new TopicCheck(main, topic()).run();
    return true;
  }

  private void promoteWithoutSource() throws Exception {
    // A commit is answered before its markers are written, and the copy must have them.
    source.awaitCommand(
        "transactions", it -> it.exitCode() == 0 && !it.out().contains("committing"));
    checkCopy();
    writes.abandonTransaction(topic());
    source.close();
    main.gofka("mirror promote old --force --yes");
  }

  private void promoteAsPlanned() throws Exception {
    writes.endTransaction(true);
    Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
    topic()
        .partitions()
        .forEach(
            (partition, model) -> offsets.put(partition, new OffsetAndMetadata(model.endOffset())));
    source.admin().alterConsumerGroupOffsets(GROUP, offsets).all().get();
    if (topic().mayHaveRemovedTombstones()) {
      checkCopy();
      // The operator verifies only when the mirror asks for it.
      Await.until(
          () -> "the promotion; " + main.attempt("mirror old"),
          LONG_LIMIT,
          () -> {
            if (main.gofka("mirror old").contains("unsure")
                && main.attempt("mirror verify old").exitCode() != 0) {
              copyAgain();
              checkCopy();
              return false;
            }
            return main.attempt("mirror promote old --yes").exitCode() == 0;
          });
    } else {
      main.gofka("mirror promote old --yes");
    }
    source.close();
    var copied = main.admin().listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata().get();
    Violation.unless(
        offsets.equals(copied), Rule.WRONG_ANSWER, "the group has " + copied + ", not " + offsets);
  }
}
