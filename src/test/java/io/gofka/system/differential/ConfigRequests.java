package io.gofka.system.differential;

import io.gofka.support.Hang;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.coordinator.group.GroupConfig;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.server.metrics.ClientMetricsConfigs;
import org.apache.kafka.storage.internals.log.LogConfig;

/**
 * Reads and changes the settings of topics, brokers, groups and subscriptions to client metrics.
 */
final class ConfigRequests implements Requests {
  private static final byte SET_FOR_ONE_BROKER =
      DescribeConfigsResponse.ConfigSource.DYNAMIC_BROKER_CONFIG.id();

  static final List<Deviation> DEVIATIONS =
      List.of(
          Deviation.inAnswer(
              "also list Gofka's own settings",
              it ->
                  it.path().endsWith(".configs")
                      && it.kafka().isMissingNode()
                      && it.nearest("name").startsWith("gofka.")),
          Deviation.inAnswer(
              "gives no source for `retention.ms`",
              it ->
                  it.at(ApiKeys.DESCRIBE_CONFIGS, "results.configs.synonyms")
                      && it.kafka().isMissingNode()
                      && it.nearest("name").matches("log.*(hours|scheduler.interval.ms)")),
          Deviation.inAnswer(
              "return a value as it was written",
              it ->
                  it.path().matches(".*configs(.synonyms)?.value")
                      && isSameValue(it.kafka().asText(), it.gofka().asText())),
          Deviation.inAnswer(
              "a `log.retention.ms` below -1",
              it ->
                  it.at(ApiKeys.CREATE_TOPICS, "topics.configs.value")
                      && it.nearest("name").equals("retention.ms")
                      && it.kafka().asLong() < -1
                      && it.gofka().asLong() == -1),
          Deviation.inAnswer(
              "refuses all resources if",
              it ->
                  it.at(ApiKeys.DESCRIBE_CONFIGS, "results.errorCode")
                      && it.kafka().asText().equals("INVALID_REQUEST")
                      && it.request().findValuesAsText("resourceType").contains("0")),
          Deviation.inAnswer(
              "check some values before",
              it ->
                  isAlteration(it)
                      && it.kafka().asText().matches("INVALID_(CONFIG|REQUEST)")
                      && (it.gofka()
                              .asText()
                              .matches(
                                  "CLUSTER_AUTHORIZATION_FAILED|UNKNOWN_TOPIC_OR_PARTITION|INVALID_TOPIC_EXCEPTION")
                          || it.gofkaMessage().matches(".*needs a name|Default topic.*"))),
          Deviation.inState(
              "refuses to append to the list of a group",
              it ->
                  isAlteration(it)
                      && it.nearest("errorMessage")
                          .matches(".*(tags|match|metrics) because its type is not LIST.")),
          Deviation.inState(
              "delay uploads by",
              it ->
                  isAlteration(it)
                      && it.kafka().asText().equals("NONE")
                      && it.gofkaMessage().contains("configuration remote.copy.lag.")),
          Deviation.inState(
              "takes blanks and empty items",
              it ->
                  it.isError(ApiKeys.INCREMENTAL_ALTER_CONFIGS, Errors.INVALID_CONFIG, Errors.NONE)
                      && it.request().findParents("configOperation").stream()
                          .anyMatch(
                              change ->
                                  change.get("configOperation").asInt() == OpType.APPEND.id()
                                      && change.get("value").asText().isEmpty())),
          Deviation.inAnswer(
              "settings by the controller's",
              it ->
                  it.isOf(ApiKeys.CREATE_TOPICS)
                      && it.path().startsWith("topics.configs.")
                      && (it.parent().kafka().path("configSource").asInt() == SET_FOR_ONE_BROKER
                          || it.parent().gofka().path("configSource").asInt()
                              == SET_FOR_ONE_BROKER)),
          Deviation.inAnswer(
              "`share.isolation.level` is",
              it ->
                  it.path().matches(".*configs(.synonyms)?.value")
                      && it.nearest("name").equals("share.isolation.level")
                      && it.gofka().asText().equals("read_committed")),
          Deviation.inAnswer(
              "`dlq.GROUP`",
              it ->
                  it.path().matches(".*configs(.synonyms)?.value")
                      && it.nearest("name").matches("errors.deadletterqueue.(topic.name|copy.*)")
                      && it.kafka().asText().matches("|false")),
          Deviation.inState(
              "store a name for dead letters",
              it ->
                  isAlteration(it)
                      && it.kafka().asText().equals("NONE")
                      && it.gofkaMessage().contains("errors.deadletterqueue.topic.name")));

  /** No value of these settings keeps a broker from serving the next sequence. */
  private static final List<String> BROKER_SETTINGS =
      List.of(
          "log.retention.ms",
          "log.retention.hours",
          "log.roll.ms",
          "log.roll.jitter.ms",
          "log.segment.bytes",
          "log.message.timestamp.type",
          "log.cleaner.min.cleanable.ratio",
          "compression.type",
          "compression.gzip.level",
          "unclean.leader.election.enable",
          "num.partitions",
          "delete.topic.enable");

  private record Target(ConfigResource.Type type, String name) {}

  private record Setting(String name, String value) {}

  private final Session session;
  private final Draw draw;
  private final Set<Target> altered = new HashSet<>();

  ConfigRequests(Session session) {
    this.session = session;
    this.draw = session.draw();
  }

  @Override
  public void prepare() {
    session.cluster().createTopic(session.name("a"), 1, Map.of());
    session.createTopic(session.name("b"), 1, Map.of("cleanup.policy", "compact"));
  }

  @Override
  public List<Action> actions() {
    return List.of(
        new Action(6, this::alterIncrementally),
        new Action(3, this::replace),
        new Action(5, this::describe),
        new Action(3, this::validateTopic),
        new Action(1, this::list));
  }

  private static boolean isAlteration(Difference difference) {
    return difference.isOf(
            ApiKeys.ALTER_CONFIGS, ApiKeys.INCREMENTAL_ALTER_CONFIGS, ApiKeys.CREATE_TOPICS)
        && difference.path().endsWith(".errorCode");
  }

  private static boolean isSameValue(String written, String parsed) {
    try {
      return new BigDecimal(written.trim()).compareTo(new BigDecimal(parsed)) == 0;
    } catch (NumberFormatException noNumber) {
      return Stream.of(written.split(",", -1))
          .map(String::trim)
          .distinct()
          .collect(Collectors.joining(","))
          .equalsIgnoreCase(parsed);
    }
  }

  private Target target(int node) {
    ConfigResource.Type type =
        draw.oneIn(40)
            ? ConfigResource.Type.UNKNOWN
            : draw.oneOf(
                ConfigResource.Type.TOPIC,
                ConfigResource.Type.TOPIC,
                ConfigResource.Type.TOPIC,
                ConfigResource.Type.BROKER,
                ConfigResource.Type.GROUP,
                ConfigResource.Type.GROUP,
                ConfigResource.Type.CLIENT_METRICS);
    return new Target(
        type,
        type == ConfigResource.Type.BROKER
            ? draw.mostly(draw.oneOf("", "" + node), "9", "-1", "x")
            : draw.mostly(
                session.name(draw.oneOf("a", "a", "b")),
                "",
                session.name("c"),
                session.name("a b")));
  }

  /** Kafka's own definitions, so that a new setting is drawn without a change here. */
  private static List<ConfigDef.ConfigKey> keysOf(ConfigResource.Type type) {
    Collection<ConfigDef.ConfigKey> keys =
        switch (type) {
          case BROKER ->
              BROKER_SETTINGS.stream()
                  .map(AbstractKafkaConfig.CONFIG_DEF.configKeys()::get)
                  .toList();
          case GROUP -> GroupConfig.CONFIG_DEF.configKeys().values();
          case CLIENT_METRICS -> ClientMetricsConfigs.configDef().configKeys().values();
          default -> LogConfig.configKeys().values();
        };
    return keys.stream()
        .filter(key -> !key.internalConfig)
        .sorted(Comparator.comparing(key -> key.name))
        .toList();
  }

  private Setting setting(List<ConfigDef.ConfigKey> keys) {
    ConfigDef.ConfigKey key = draw.from(keys);
    String value =
        draw.oneIn(4) ? ConfigDef.convertToString(key.defaultValue, key.type) : valueOf(key);
    Deviation.requireRow("takes blanks and empty items");
    Deviation.requireRow("store a group's number with blanks");
    String padded =
        key.type == ConfigDef.Type.LIST || GroupConfig.CONFIG_DEF.names().contains(key.name)
            ? value
            : " " + value + " ";
    return new Setting(
        draw.oneIn(30) ? "no.such.setting" : key.name, draw.mostly(value, null, "", "x", padded));
  }

  private String valueOf(ConfigDef.ConfigKey key) {
    return switch (key.type) {
      case BOOLEAN -> draw.oneOf("true", "false", "TRUE", "1");
      case DOUBLE -> draw.oneOf("0", "0.25", "1", "1.5", "-0.1", "1e-1");
      case SHORT, INT, LONG ->
          draw.oneOf(
              "-3",
              "-2",
              "-1",
              "0",
              "1",
              "2",
              "+5",
              "09",
              "100",
              "5000",
              "15000",
              "50000",
              "1048576",
              "2147483647",
              "2147483648",
              "1.0");
      default -> textOf(key.name);
    };
  }

  private String textOf(String name) {
    return switch (name.replaceFirst("^(log|leader|follower)\\.", "")) {
      case "cleanup.policy" ->
          draw.oneOf("delete", "compact", "compact,delete", "delete,delete", "delete,", "Compact");

      case "compression.type" -> draw.oneOf("gzip", "zstd", "uncompressed", "none", "LZ4");
      case "message.timestamp.type" -> draw.oneOf("CreateTime", "LogAppendTime", "createtime");
      case "replication.throttled.replicas" ->
          draw.oneOf("*", "0:1", "0:1,1:2", "0:1,0:1", "0", "*,0:1");
      case "share.auto.offset.reset" ->
          draw.oneOf(
              "earliest",
              "EARLIEST",
              "none",
              "by_duration:PT1H",
              "by_duration:-PT1H",
              "by_duration");
      case "share.isolation.level" -> draw.oneOf("read_committed", "READ_COMMITTED");
      case "match" ->
          draw.oneOf(
              "client_id=a.*",
              "client_id=(",
              "client_id",
              "color=red",
              "client_id=a,client_source_port=1");
      default -> draw.oneOf("*", "a", "a,b", "a,a", "__a");
    };
  }

  private void alterIncrementally() {
    int node = session.anyNode();
    var request = new IncrementalAlterConfigsRequestData().setValidateOnly(draw.oneIn(4));
    for (Target target : draw.some(() -> target(node))) {
      var resource = incremental(target);
      resource.configs().addAll(draw.some(() -> operation(target.type())));
      request.resources().add(resource);
      altered.add(target);
    }
    session.compare(node, request, draw.version(ApiKeys.INCREMENTAL_ALTER_CONFIGS));
  }

  private static IncrementalAlterConfigsRequestData.AlterConfigsResource incremental(
      Target target) {
    return new IncrementalAlterConfigsRequestData.AlterConfigsResource()
        .setResourceType(target.type().id())
        .setResourceName(target.name());
  }

  private IncrementalAlterConfigsRequestData.AlterableConfig operation(ConfigResource.Type type) {
    OpType operation =
        !draw.oneIn(type == ConfigResource.Type.TOPIC ? 2 : 5)
            ? OpType.SET
            : draw.oneOf(OpType.values());
    var lists = keysOf(type).stream().filter(key -> key.type == ConfigDef.Type.LIST).toList();
    boolean needsList = operation == OpType.APPEND || operation == OpType.SUBTRACT;
    Setting setting =
        setting(
            needsList && type == ConfigResource.Type.TOPIC && !draw.oneIn(8)
                ? lists
                : keysOf(type));
    return new IncrementalAlterConfigsRequestData.AlterableConfig()
        .setName(setting.name())
        .setValue(setting.value())
        .setConfigOperation(operation.id());
  }

  private void replace() {
    Deviation.requireRow("never answers a request that names a resource twice");
    int node = session.anyNode();
    var request = new AlterConfigsRequestData().setValidateOnly(draw.oneIn(4));
    for (Target target : draw.some(() -> target(node)).stream().distinct().toList()) {
      var resource =
          new AlterConfigsRequestData.AlterConfigsResource()
              .setResourceType(target.type().id())
              .setResourceName(target.name());
      for (Setting setting : draw.some(() -> setting(keysOf(target.type())))) {
        resource
            .configs()
            .add(
                new AlterConfigsRequestData.AlterableConfig()
                    .setName(setting.name())
                    .setValue(setting.value()));
      }
      request.resources().add(resource);
      altered.add(target);
    }
    session.compare(node, request, draw.version(ApiKeys.ALTER_CONFIGS));
  }

  private void describe() {
    int node = session.anyNode();
    int version = draw.version(ApiKeys.DESCRIBE_CONFIGS);
    var request =
        new DescribeConfigsRequestData()
            .setIncludeSynonyms(draw.oneIn(2))
            .setIncludeDocumentation(version >= 3 && draw.oneIn(4));
    for (Target target : draw.some(() -> target(node))) {
      List<String> keys =
          draw.oneIn(3) ? draw.some(() -> setting(keysOf(target.type())).name()) : null;
      // A broker's other settings include its addresses, folders and threads.
      request
          .resources()
          .add(
              new DescribeConfigsResource()
                  .setResourceType(target.type().id())
                  .setResourceName(target.name())
                  .setConfigurationKeys(
                      target.type() == ConfigResource.Type.BROKER ? BROKER_SETTINGS : keys));
    }
    session.compare(node, request, version);
  }

  private void validateTopic() {
    var topic =
        new CreatableTopic()
            .setName(session.name("c"))
            .setNumPartitions(1)
            .setReplicationFactor((short) 1);
    for (Setting setting : draw.some(() -> setting(keysOf(ConfigResource.Type.TOPIC)))) {
      topic
          .configs()
          .add(new CreatableTopicConfig().setName(setting.name()).setValue(setting.value()));
    }
    var request = new CreateTopicsRequestData().setTimeoutMs(Hang.LIMIT_MS).setValidateOnly(true);
    request.topics().add(topic);
    session.mask("topicId");
    session.compare(session.anyNode(), request, draw.version(ApiKeys.CREATE_TOPICS));
  }

  private void list() {
    int version = draw.version(ApiKeys.LIST_CONFIG_RESOURCES);
    var request = new ListConfigResourcesRequestData();
    if (version >= 1) {
      request.setResourceTypes(
          draw.times(draw.between(0, 2), () -> draw.oneOf(ConfigResource.Type.values()).id()));
    }
    session.compare(session.anyNode(), request, version);
  }

  @Override
  public void cleanUp() {
    altered.removeIf(
        target ->
            target.type() == ConfigResource.Type.TOPIC
                || target.type() == ConfigResource.Type.UNKNOWN);
    for (Target target : altered) {
      var resource = incremental(target);
      Stream.concat(
              Stream.of("no.such.setting"), keysOf(target.type()).stream().map(key -> key.name))
          .forEach(
              name ->
                  resource
                      .configs()
                      .add(
                          new IncrementalAlterConfigsRequestData.AlterableConfig()
                              .setName(name)
                              .setValue(null)
                              .setConfigOperation(OpType.DELETE.id())));
      var request = new IncrementalAlterConfigsRequestData();
      request.resources().add(resource);
      int node =
          session.cluster().nodes().stream()
              .filter(id -> target.name().equals("" + id))
              .findFirst()
              .orElse(1);
      session.cluster().ask(node, request, ApiMessage.class);
    }
  }
}
