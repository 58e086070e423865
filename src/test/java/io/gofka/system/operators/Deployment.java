package io.gofka.system.operators;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.platform.bucket.Bucket;
import io.gofka.system.operators.Step.Ending;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.S3Server;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** The clusters of one run, their prefix in the bucket, and the models of their topics. */
final class Deployment implements AutoCloseable {
  /** False for release 0.2.0, which has no delete delay, no claim and no check of objects. */
  static final boolean PROTECTS_BUCKET = help("tiered").contains("claim");

  enum MirrorState {
    NONE,
    COPYING,
    PROMOTED
  }

  final Scenario.Setup setup;
  final S3Server server;
  final Site main;
  final Site source;
  final Site staging;

  /** Gets the points of the backup. */
  final Site restored;

  final SortedMap<String, TopicModel> topics = new TreeMap<>();

  /** The folders to which a second cluster may have uploaded. */
  final Set<String> sharedFolders = new HashSet<>();

  MirrorState mirror = MirrorState.NONE;

  /** Whether another cluster with the same id has run since the last claim. */
  boolean hasConflict;

  private final Bucket bucket;

  Deployment(S3Server server, Scenario.Setup setup) {
    this.server = server;
    this.setup = setup;
    String prefix = "run-" + UUID.randomUUID();
    bucket = server.open(Map.of("gofka.remote.prefix", prefix));
    main = new Site(server, settings("operators", prefix), setup.nodes());
    source = new Site(server, settings("operators-source", prefix), 1);
    staging = new Site(server, settings("operators-staging", prefix), 1);
    restored = new Site(server, settings("operators-restored", prefix), 1);
  }

  static String help(String command) {
    List<String> help = List.of("-jar", GofkaProcess.jar().toString(), command, "--help");
    return ForkedProcess.run(Java.command("128m", help), LIMIT).out();
  }

  private BrokerSettings settings(String name, String prefix) {
    BrokerSettings settings =
        BrokerSettings.ofCluster(name, "256m")
            .withJvmOption("-XX:+UseSerialGC")
            .with("gofka.remote.prefix", prefix)
            .with("log.retention.ms", "-1")
            .with("log.retention.check.interval.ms", "50")
            .with("log.cleaner.backoff.ms", "50")
            .with("offsets.topic.num.partitions", "1")
            .with("transaction.state.log.num.partitions", "1")
            .with("transaction.max.timeout.ms", "" + Scenario.Setup.DAY_MS)
            // A slow broker must not cause an unclean election, which may lose records.
            .with("broker.session.timeout.ms", "30000");
    return PROTECTS_BUCKET
        ? settings.with("gofka.remote.delete.delay.ms", "" + setup.deleteDelayMs())
        : settings;
  }

  boolean isAtSource(String topic) {
    return topic.equals(Step.MIRRORED_TOPIC) && mirror != MirrorState.PROMOTED;
  }

  boolean isMirrored(String topic) {
    return topic.equals(Step.MIRRORED_TOPIC) && mirror == MirrorState.COPYING;
  }

  /** The cluster in which the topic accepts writes. */
  Site home(String topic) {
    return isAtSource(topic) ? source : main;
  }

  /** The topics that accept writes in the main cluster. */
  List<TopicModel> mainTopics() {
    return topics.values().stream().filter(it -> !isAtSource(it.name)).toList();
  }

  /** The keys of the objects in a folder. */
  List<String> objects(String folder) {
    List<String> keys = new ArrayList<>();
    String token = Bucket.NO_TOKEN;
    do {
      Bucket.Page page = bucket.list(folder + "/", Bucket.Depth.ALL, token);
      page.objects().forEach(it -> keys.add(it.key()));
      token = page.nextToken();
    } while (!token.equals(Bucket.NO_TOKEN));
    return keys;
  }

  void deleteObject(String key) {
    bucket.delete(key);
  }

  /** Ends the processes, and leaves their disks and logs for a look at a failure. */
  @Override
  public void close() {
    List.of(main, source, staging, restored).forEach(site -> site.end(Ending.KILL));
    bucket.close();
  }
}
