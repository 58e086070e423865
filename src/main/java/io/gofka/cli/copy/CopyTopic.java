package io.gofka.cli.copy;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.PlanOptions;
import io.gofka.cli.consume.StrictFilter;
import io.gofka.cli.consume.WholeRange;
import io.gofka.cli.copy.CopiedSettings.Distance;
import io.gofka.cli.record.Compression;
import io.gofka.cli.schema.RegistryOptions;
import io.gofka.cli.text.PositionText;
import io.gofka.cli.text.SettingText;
import io.gofka.cli.topic.TopicLookup;
import io.gofka.cli.topic.TopicsCommand;
import io.gofka.client.ConfigResource;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.KafkaRecord;
import io.gofka.client.NewTopic;
import io.gofka.client.Setting;
import io.gofka.client.TopicDescription;
import io.gofka.client.value.Place;
import io.gofka.common.Counts;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.input.OldRecords;
import io.gofka.tools.inspect.RecordFilter;
import io.vertx.core.json.JsonObject;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code gofka topics copy}. */
@Command(
    name = "copy",
    description = {
      "Copy a topic with its settings, also to another cluster.",
      "Committed records keep their key, value, headers, timestamp and partition, and get new offsets."
    },
    abbreviateSynopsis = true,
    footer = {
      "",
      "Examples:",
      "  gofka topics copy orders orders-today --from 1d",
      "  gofka topics copy orders --profile prod --target-profile test"
    })
public final class CopyTopic implements Callable<Integer> {
  private static final int MAX_REQUEST_BYTES = 32 << 20;

  @Mixin private ClientConnection connection;
  @Mixin private RegistryOptions registry;
  @Mixin private TargetOptions targetOptions;
  @ParentCommand private TopicsCommand topics;

  @Parameters(
      paramLabel = "TOPIC",
      arity = "0..*",
      description =
          "The source, then the target. In another cluster, the target has the source's name by default.")
  private List<String> names = List.of();

  @Option(
      names = "--from",
      paramLabel = "POSITION",
      description = "Where to begin: " + PositionText.FORMS + ". Default: earliest.")
  private String from = "earliest";

  @Option(
      names = "--to",
      paramLabel = "POSITION",
      description = "End before this position. Default: the present end.")
  private String to = "latest";

  @Option(
      names = "--filter",
      paramLabel = "CONDITION",
      description = "Only the records for which this holds, as in 'gofka consume'.")
  private String filter = "";

  @Option(
      names = {"-s", "--search"},
      paramLabel = "WORDS",
      description = "Only the records with all these words, as in 'gofka consume'.")
  private String search = "";

  @Option(
      names = {"-p", "--partitions"},
      paramLabel = "N",
      description =
          "Partitions of the target. With another number than the source's, keys choose their partitions anew.")
  private Integer partitions;

  @Option(
      names = {"-r", "--replicas"},
      paramLabel = "N",
      description =
          "Replicas of the target. Default: as the source, but in another cluster at most the number of its brokers.")
  private Integer replicas;

  @Option(
      names = {"-c", "--config"},
      paramLabel = "NAME=VALUE",
      description = "A setting in which the target differs. May be repeated.")
  private List<String> settings = List.of();

  @Option(names = "--no-settings", description = "Don't copy the source's settings.")
  private boolean noSettings;

  @Option(
      names = "--append",
      description = "Add the records to a topic that exists, and leave its settings.")
  private boolean append;

  @Option(
      names = {"-z", "--compression"},
      paramLabel = "CODEC",
      description = "none, gzip, snappy, lz4 or zstd. Default: none.")
  private Compression compression = Compression.NONE;

  @Option(
      names = SchemaIdCheck.OPTION,
      description = "Also copy records whose schema id the other cluster's registry would misread.")
  private boolean uncheckedSchemas;

  @Option(
      names = OldRecords.OPTION,
      description =
          "Also copy records that are older than the target's retention.ms, although the source's is longer.")
  private boolean allowsOldRecords;

  @Option(names = "--dry-run", description = "Only show what would happen.")
  private boolean dryRun;

  /** The source's connection, unless the options name another cluster. */
  private ClientConnection there;

  private RecordFilter chosen;

  @Override
  public Integer call() {
    there = targetOptions.connection(connection);
    if (topics.hasNames() || !(names.size() == 2 || (names.size() == 1 && isElsewhere()))) {
      return topics.describeIfTopic(
          connection,
          "copy",
          names,
          "Name the source and the target, as in 'gofka topics copy orders orders-old'");
    }
    if (append && (partitions != null || replicas != null || !settings.isEmpty())) {
      throw connection.mistake(
          "--append leaves the topic as it is: leave out --partitions, --replicas and --config");
    }
    registry.check(connection);
    chosen = connection.checked(() -> RecordFilter.of(search, filter, ZoneId.systemDefault()));
    Place start = Place.of(connection.position("--from", from));
    Place end = Place.of(connection.position("--to", to));
    Map<String, Object> properties = new TreeMap<>(compression.property());
    properties.put("delivery.timeout.ms", connection.timeout().toMillis());
    properties.put("max.request.size", MAX_REQUEST_BYTES);
    properties.put("isolation.level", "read_committed");
    return connection.use(
        properties,
        source -> {
          TopicDescription topic = TopicLookup.find(connection, source, names.get(0));
          var range = new WholeRange(connection, source, topic.name(), start, end);
          try {
            return isElsewhere()
                ? there.use(properties, target -> copy(source, topic, range, target))
                : copy(source, topic, range, source);
          } catch (ParameterException mistake) {
            throw connection.mistake(mistake.getMessage()); // For this command's help and JSON.
          }
        });
  }

  private boolean isElsewhere() {
    return !there.equals(connection);
  }

  private int copy(Gofka source, TopicDescription topic, WholeRange range, Gofka target)
      throws InterruptedException {
    String name = names.get(names.size() - 1);
    // Clusters can share an id, so the id only guards against a copy of a topic into itself.
    if (append
        && name.equals(topic.name())
        && connection
            .await(Tools.of(source).clusterId())
            .equals(there.await(Tools.of(target).clusterId()))) {
      throw connection.mistake("Source and target are the same topic. Name another target");
    }
    CopyRun.Target plan =
        append ? existing(topic, target, name) : created(source, topic, target, name);
    warn(plan);
    boolean keepsTombstones = chosen.filters() && isCompacted(plan, target);
    if (keepsTombstones) {
      connection.warn(
          "The target is compacted, so all tombstones are copied. A key whose newer value doesn't match keeps its older value there.");
    }
    String shownName = isElsewhere() ? name + " at " + there.addresses().get(0) : name;
    JsonObject result = JsonObject.of("source", topic.name(), "target", name);
    if (dryRun) {
      Map<String, Object> all = new TreeMap<>(plan.settings().first());
      all.putAll(plan.settings().afterwards());
      List<String> text = new ArrayList<>();
      text.add(
          "Up to %s of %s would be copied to %s%s."
              .formatted(
                  Counts.of(range.offsetCount(), "record"),
                  topic.name(),
                  append ? "" : "the new topic ",
                  shownName));
      all.forEach((setting, value) -> text.add("  %s=%s".formatted(setting, value)));
      text.add(PlanOptions.UNCHANGED);
      connection.print(
          text, result.put("offsets", range.offsetCount()).put("settings", new JsonObject(all)));
      return 0;
    }
    long copied =
        new CopyRun(there, target, plan)
            .copy(
                range,
                StrictFilter.of(chosen, connection, registry, source)
                    .or(record -> keepsTombstones && record.value() == null),
                check(source, target),
                retentionCheck(source, topic, target, plan));
    connection.print(
        "%s copied from %s to %s.".formatted(Counts.of(copied, "record"), topic.name(), shownName),
        result.put("copied", copied));
    return 0;
  }

  private boolean isCompacted(CopyRun.Target plan, Gofka target) {
    String policy = "cleanup.policy";
    if (!append) {
      var planned = plan.settings();
      return String.valueOf(planned.afterwards().getOrDefault(policy, planned.first().get(policy)))
          .contains("compact");
    }
    try {
      return Optional.ofNullable(
              there.await(target.admin().settings(ConfigResource.topic(plan.name()))).get(policy))
          .flatMap(Setting::value)
          .filter(value -> value.contains("compact"))
          .isPresent();
    } catch (GofkaException.AccessDenied unknown) {
      return true; // A needless tombstone does less harm than a deleted key that comes back.
    }
  }

  private CopyRun.Target existing(TopicDescription topic, Gofka target, String name) {
    int count = TopicLookup.find(there, target, name).partitions().size();
    var none = new CopiedSettings(Map.of(), Map.of(), Set.of(), Map.of());
    return new CopyRun.Target(name, Optional.empty(), none, count == topic.partitions().size());
  }

  private CopyRun.Target created(Gofka source, TopicDescription topic, Gofka target, String name) {
    if (TopicLookup.findIfExists(there, target, name).isPresent()) {
      throw CopyRun.exists(name);
    }
    // A partition that is being moved has more replicas for a while.
    int sourceReplicas =
        topic.partitions().stream().mapToInt(it -> it.replicas().size()).min().orElseThrow();
    int replicaCount =
        replicas != null
            ? replicas
            : isElsewhere()
                ? Math.min(sourceReplicas, there.await(target.admin().brokers()).size())
                : sourceReplicas;
    if (replicas == null && replicaCount < sourceReplicas) {
      connection.warn(
          "The target's cluster has too few brokers for %s replicas, so the copy gets %s."
              .formatted(sourceReplicas, replicaCount));
    }
    Distance near =
        replicaCount < sourceReplicas ? Distance.SAME_CLUSTER : Distance.SAME_REPLICATION;
    Map<String, Setting> known =
        noSettings
            ? Map.of()
            : connection.await(source.admin().settings(ConfigResource.topic(topic.name())));
    var copied =
        CopiedSettings.of(
            known,
            SettingText.parseAll(settings, connection::mistake),
            isElsewhere() ? Distance.OTHER_CLUSTER : near,
            replicaCount);
    int count = partitions == null ? topic.partitions().size() : partitions;
    NewTopic creation = NewTopic.of(name, count).replicas(replicaCount);
    for (var setting : copied.first().entrySet()) {
      creation = creation.setting(setting.getKey(), setting.getValue());
    }
    return new CopyRun.Target(
        name, Optional.of(creation), copied, count == topic.partitions().size());
  }

  private void warn(CopyRun.Target plan) {
    if (!plan.settings().omitted().isEmpty()) {
      connection.warn(
          "These settings may not fit the target, and are left out: %s. --config sets them."
              .formatted(String.join(", ", plan.settings().omitted())));
    }
    if (!plan.keepsPartitions()) {
      connection.warn(
          "The target has another number of partitions. The records of a key keep their order only if they lie in one partition of the source.");
    }
  }

  private Consumer<KafkaRecord<byte[], byte[]>> retentionCheck(
      Gofka source, TopicDescription topic, Gofka target, CopyRun.Target plan) {
    if (allowsOldRecords) {
      return record -> {};
    }
    var ofSource = RetentionCheck.settings(connection, source, topic.name());
    return new RetentionCheck(there, target, plan, ofSource)::check;
  }

  private Consumer<KafkaRecord<byte[], byte[]>> check(Gofka source, Gofka target) {
    if (!isElsewhere() || uncheckedSchemas) {
      return record -> {};
    }
    return new SchemaIdCheck(
            SchemaIdCheck.decoder(registry, connection, source),
            SchemaIdCheck.decoder(registry, there, target))
        ::check;
  }
}
