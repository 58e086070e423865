package io.gofka.system.operators;

import io.gofka.system.KafkaClients;
import io.gofka.system.operators.Step.CopyUse;
import io.gofka.system.operators.Step.Delivery;
import io.gofka.system.operators.Step.Ending;
import io.gofka.system.operators.Step.Keys;
import io.gofka.system.operators.Step.Loss;
import io.gofka.system.operators.Step.Times;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Makes a scenario from a seed. It draws an operator's tasks, each of a few steps, and puts random
 * steps between these. Purely random steps would seldom get as far as a restore or a promotion.
 */
final class ScenarioGenerator {
  private static final int LEAST_STEPS = 36;

  /** Every topic setting, with the values to try between bars. */
  static final Map<String, String> TOPIC_SETTINGS =
      table(
          """
      cleanup.policy=delete|compact|compact,delete|
      compression.gzip.level=1|9
      compression.lz4.level=1|17
      compression.type=uncompressed|zstd|lz4|snappy|gzip|producer
      compression.zstd.level=-5|9
      confluent.key.schema.validation=true
      confluent.key.subject.name.strategy=RecordNameStrategy
      confluent.value.schema.validation=true
      confluent.value.subject.name.strategy=RecordNameStrategy
      delete.retention.ms=0|500
      errors.deadletterqueue.group.enable=true
      file.delete.delay.ms=0|100
      flush.messages=1|7
      flush.ms=0|100
      follower.replication.throttled.replicas=*
      gofka.durability=os|fsync
      gofka.key.schema.validation=none|id|payload|json
      gofka.key.subject.name.strategy=RecordNameStrategy
      gofka.remote.upload.ms=1|1000
      gofka.schema.validation.mode=count
      gofka.value.schema.validation=none|id|payload|json
      gofka.value.subject.name.strategy=RecordNameStrategy
      index.interval.bytes=0|200
      internal.segment.bytes=1024|4096
      leader.replication.throttled.replicas=*
      local.retention.bytes=-1|0|2000
      local.retention.ms=-1|1|86400000
      max.compaction.lag.ms=1|86400000
      max.decompressed.message.bytes=1048576
      max.message.bytes=4096
      message.timestamp.after.max.ms=60000|9223372036854775807
      message.timestamp.before.max.ms=86400000
      message.timestamp.type=CreateTime|LogAppendTime
      min.cleanable.dirty.ratio=0.0|0.9
      min.compaction.lag.ms=500|86400000
      min.insync.replicas=1|2
      redpanda.key.schema.id.validation=true
      redpanda.key.subject.name.strategy=RecordNameStrategy
      redpanda.value.schema.id.validation=true
      redpanda.value.subject.name.strategy=RecordNameStrategy
      remote.log.copy.disable=true|false
      remote.log.delete.on.disable=true|false
      remote.storage.enable=true|false
      retention.bytes=0|6000|1000000
      retention.ms=1|86400000|9223372036854775807
      segment.bytes=1048576
      segment.jitter.ms=50
      segment.ms=1|200
      unclean.leader.election.enable=true|false
      """);

  private static final Map<String, String> BROKER_SETTINGS =
      table(
          """
      compression.type=lz4|uncompressed
      log.cleanup.policy=compact|delete
      log.message.timestamp.type=LogAppendTime
      log.retention.bytes=6000
      log.retention.ms=86400000
      log.roll.ms=1
      """);

  private static final String TIERED =
      "cleanup.policy=delete remote.storage.enable=true gofka.remote.upload.ms=1";
  private static final String MOSTLY_IN_BUCKET = TIERED + " local.retention.ms=1";
  private static final String COMPACTED = "cleanup.policy=compact min.cleanable.dirty.ratio=0.0";
  static final String NOT_TIERED = "remote.storage.enable=false remote.log.delete.on.disable=true";

  private final Random random;
  private final Scenario.Setup setup;
  private final List<Step> steps = new ArrayList<>();

  /** The topics that probably exist. */
  private final Set<String> topics = new TreeSet<>();

  private boolean hasMirrored;
  private boolean hasOpenTransaction;

  private ScenarioGenerator(long seed) {
    // The first numbers of neighbouring seeds are alike.
    random = new Random(new Random(seed).nextLong());
    setup =
        new Scenario.Setup(
            seed % 3 == 2 ? 3 : 1,
            seed % 2 == 0 ? Scenario.Setup.SHORT_DELAY_MS : Scenario.Setup.DAY_MS);
  }

  static Scenario generate(long seed) {
    var generator = new ScenarioGenerator(seed);
    while (generator.steps.size() < LEAST_STEPS) {
      generator.addTask();
    }
    Scenario scenario =
        Disasters.addTo(new Scenario(generator.setup, generator.steps), generator.random);
    // With numbers of their own, the backups change no other step of a seed.
    return BackupPlaces.addTo(scenario, new Random(new Random(~seed).nextLong()));
  }

  private void addTask() {
    String topic =
        topics.isEmpty() || random.nextInt(3) == 0
            ? pick(List.of("orders", "clicks", "users"))
            : pick(topics);
    switch (random.nextInt(10)) {
      case 0 -> compactThenTier(topic);
      case 1 -> loseObjects(topic);
      case 2 -> copyCluster(topic);
      case 3 -> deleteTopic(topic);
      case 4 -> disableTiering(topic);
      case 5 -> loseCluster(topic);
      case 6 -> mirror();
      case 7 -> shortenRetention(topic);
      case 8 -> {
        if (random.nextBoolean()) {
          compact(topic);
        } else {
          copyCluster(topic);
        }
      }
      default -> {
        fill(topic, anyKind());
        for (int i = 0; i < 6; i++) {
          add(topic, anyStep(topic));
        }
      }
    }
  }

  private String anyKind() {
    return pick(
        List.of(
            "cleanup.policy=delete",
            TIERED,
            MOSTLY_IN_BUCKET,
            COMPACTED,
            COMPACTED + " delete.retention.ms=0"));
  }

  /** Creates or changes the topic, and writes to it. */
  private void fill(String topic, String settings) {
    if (topics.add(topic)) {
      String segments = " internal.segment.bytes=" + pick(List.of(1024, 1024, 4096));
      add(
          topic,
          new Step.Create(topic, pick(List.of(1, 1, 2)), Scenario.pairs(settings + segments)));
    } else {
      add(topic, configure(topic, settings));
    }
    add(topic, write(topic));
  }

  private void fillBucket(String topic) {
    fill(topic, pick(List.of(TIERED, MOSTLY_IN_BUCKET, MOSTLY_IN_BUCKET)));
    add(topic, new Step.Settle(topic));
  }

  private void compact(String topic) {
    fill(topic, NOT_TIERED + " cleanup.policy=delete");
    add(
        topic,
        write(topic, 30, Keys.MOSTLY_SAME),
        configure(topic, COMPACTED + pick(List.of("", " delete.retention.ms=0"))),
        new Step.Settle(topic));
  }

  private void compactThenTier(String topic) {
    compact(topic);
    add(topic, configure(topic, MOSTLY_IN_BUCKET), new Step.Settle(topic));
  }

  private void loseObjects(String topic) {
    fill(topic, TIERED);
    add(
        topic,
        new Step.LoseObjects(topic, pick(Loss.values()), random.nextBoolean()),
        new Step.Settle(topic));
  }

  private void copyCluster(String topic) {
    fillBucket(topic);
    add(topic, new Step.CopyDisks(), anyStep(topic));
    if (!setup.hasShortDelay() && random.nextInt(3) == 0) {
      add(topic, write(topic), new Step.Settle(topic), new Step.RestoreBackup());
    } else {
      add(topic, new Step.UseCopy(topic, pick(CopyUse.values())));
      if (setup.nodes() == 1) {
        add(topic, new Step.UseCopy(topic, pick(List.of(CopyUse.WRITE, CopyUse.DELETE_TOPIC))));
      }
    }
    add(topic, write(topic), random.nextBoolean() ? new Step.Claim() : new Step.Settle(topic));
    if (random.nextInt(3) == 0) {
      loseCluster(topic);
    }
  }

  private void deleteTopic(String topic) {
    fillBucket(topic);
    add(topic, new Step.Delete(topic));
    topics.remove(topic);
    if (random.nextBoolean()) {
      fill(topic, anyKind());
    }
    restoreOrForget(topic);
  }

  private void disableTiering(String topic) {
    fillBucket(topic);
    add(topic, write(topic), configure(topic, NOT_TIERED), new Step.Read(topic));
    if (random.nextBoolean()) {
      fill(topic, anyKind());
    }
    restoreOrForget(topic);
  }

  private void restoreOrForget(String topic) {
    if (setup.hasShortDelay() && random.nextBoolean()) {
      steps.add(new Step.AwaitDeletions());
    } else {
      String name = topics.contains(topic) ? topic + "-back" : topic;
      topics.add(name);
      add(name, new Step.RestoreDeleted(name), write(name));
    }
  }

  private void loseCluster(String topic) {
    fillBucket(topic);
    add(topic, anyStep(topic), new Step.RestoreInNewCluster(), write(topic));
    topics.retainAll(Set.of(topic));
  }

  private void shortenRetention(String topic) {
    fill(topic, anyKind());
    String name = pick(List.of("retention.ms", "retention.bytes"));
    add(
        topic,
        write(topic),
        configure(topic, name + "=" + pick(TOPIC_SETTINGS.get(name).split("\\|"))),
        new Step.Settle(topic),
        configure(topic, name + "=-1"),
        write(topic));
  }

  private void mirror() {
    if (hasMirrored) {
      return;
    }
    hasMirrored = true;
    String topic = Step.MIRRORED_TOPIC;
    if (random.nextInt(3) == 0) {
      compactThenTier(topic);
    } else {
      fill(topic, anyKind());
    }
    add(topic, new Step.StartMirror(), write(topic), new Step.Read(topic));
    switch (random.nextInt(3)) {
      case 0 -> add(topic, new Step.MirrorOutage(pick(Ending.values())));
      case 1 -> addTask();
      default -> add(topic, anyStep(topic));
    }
    add(topic, new Step.Promote(random.nextBoolean()), write(topic));
  }

  /** Adds the steps of a task, and random steps between them. */
  private void add(String topic, Step... planned) {
    for (Step step : planned) {
      // An open transaction holds back uploads and compaction, so it mostly ends before them.
      if (hasOpenTransaction
          && (step instanceof Step.Settle || step instanceof Step.LoseObjects)
          && random.nextInt(4) > 0) {
        steps.add(new Step.EndTransaction(random.nextBoolean()));
        hasOpenTransaction = false;
      }
      steps.add(step);
      while (topics.contains(topic) && random.nextInt(3) == 0) {
        steps.add(anyStep(topic));
      }
    }
  }

  /** The records have no schema, so validation only counts them. */
  private Map<String, String> anyTopicSettings() {
    Map<String, String> settings = someOf(TOPIC_SETTINGS, 3);
    if (settings.keySet().stream().anyMatch(name -> name.contains(".validation"))) {
      settings.put("gofka.schema.validation.mode", "count");
    }
    return settings;
  }

  private Step anyStep(String topic) {
    return switch (random.nextInt(setup.nodes() == 1 ? 22 : 29)) {
      case 0, 1, 2, 3, 4, 5 -> write(topic);
      case 6, 7, 8, 9, 10, 11 -> new Step.Configure(topic, anyTopicSettings());
      case 12, 13 -> new Step.DeleteRecords(topic, pick(List.of(10, 35, 60, 100)));
      case 14 -> new Step.EndTransaction(random.nextBoolean());
      case 15 -> new Step.ConfigureBrokers(someOf(BROKER_SETTINGS, 1));
      case 16 -> new Step.AddPartition(topic);
      case 17 -> new Step.Read(topic);
      case 18 -> new Step.Verify(topic);
      case 19 -> new Step.BucketOutage(topic);
      case 20 -> new Step.Restart(pick(Ending.values()));
      case 21 ->
          configure(
              topic,
              "local.retention.ms=-2 local.retention.bytes=-2 remote.log.copy.disable="
                  + random.nextBoolean());
      case 22, 23 -> new Step.Failover(topic, 1 + random.nextInt(3), pick(Ending.values()));
      case 24 -> new Step.Balance();
      default -> new Step.Reassign(topic, 1 + random.nextInt(3), 1 + random.nextInt(3));
    };
  }

  private Step write(String topic) {
    return write(topic, pick(List.of(1, 4, 12)), pick(Keys.values()));
  }

  private Step write(String topic, int batches, Keys keys) {
    Times times = random.nextInt(3) > 0 ? Times.NOW : pick(Times.values());
    Delivery delivery = random.nextInt(3) == 0 ? Delivery.PLAIN : pick(Delivery.values());
    hasOpenTransaction |= delivery == Delivery.LEFT_OPEN;
    return new Step.Write(topic, batches, keys, times, pick(KafkaClients.CODECS), delivery);
  }

  private static Step configure(String topic, String settings) {
    return new Step.Configure(topic, Scenario.pairs(settings));
  }

  private Map<String, String> someOf(Map<String, String> table, int most) {
    Map<String, String> settings = new TreeMap<>();
    for (int i = random.nextInt(most); i >= 0; i--) {
      String name = pick(table.keySet());
      settings.put(
          name, random.nextInt(6) == 0 ? Step.DEFAULT : pick(table.get(name).split("\\|", -1)));
    }
    return settings;
  }

  private static Map<String, String> table(String lines) {
    return Collections.unmodifiableMap(Scenario.pairs(lines.replace('\n', ' ')));
  }

  private <T> T pick(T[] choices) {
    return pick(List.of(choices));
  }

  private <T> T pick(Collection<T> choices) {
    return List.copyOf(choices).get(random.nextInt(choices.size()));
  }
}
