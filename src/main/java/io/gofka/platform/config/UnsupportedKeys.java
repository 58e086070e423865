package io.gofka.platform.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Kafka's settings for features that this release doesn't have, with Kafka's types and defaults.
 * Values that wouldn't change anything are accepted, so that a complete {@code server.properties}
 * can be used; they are stored and shown, and have no effect. Values that would have an effect in
 * Kafka are refused with the reason.
 */
final class UnsupportedKeys {
  private static final String NO_TIERED_STORAGE =
      "this release keeps all segments on the broker's disk: there is no tiered storage";

  private static final String NO_PLUGINS = "Gofka loads no classes of Kafka's plug-in interfaces";

  private static final String OTHER_QUORUM =
      "Gofka's controllers use gRPC, with their own time-outs";

  private static final String QUORUM_BY_PEERS =
      "Gofka's controllers are set by server.cluster.peers";

  private static final String OTHER_METADATA_LOG = "Gofka's own metadata log doesn't need it";

  private static final String OTHER_MOVES =
      "each log shard moves one log at a time between directories, at the rate of"
          + " replica.alter.log.dirs.io.max.bytes.per.second";

  /** Settings of Kafka's plug-ins for tiered storage. */
  private static final Pattern REMOTE_PLUGINS = Pattern.compile("(rsm|rlmm)\\.config\\..+");

  /** Patterns of further values that ask for nothing but what a node does anyway. */
  private static final Map<String, String> AS_GOOD_AS_THE_DEFAULT =
      Map.of(
          "metric.reporters", "",
          "ssl.provider", "SunJSSE",
          "ssl.secure.random.implementation", "(?i)SHA1PRNG|DRBG|NativePRNG((Non)?Blocking)?",
          "ssl.engine.factory.class",
              Pattern.quote("org.apache.kafka.common.security.ssl.DefaultSslEngineFactory"));

  private static final ConfigSet KEYS = new ConfigSet("broker", definitions());

  private UnsupportedKeys() {}

  static Optional<ConfigKey> find(String name) {
    return REMOTE_PLUGINS.matcher(name).matches()
        ? Optional.of(key(name, ConfigType.PASSWORD, null).withoutEffect(NO_TIERED_STORAGE))
        : KEYS.find(name).or(() -> ListenerKey.definition(name, KEYS));
  }

  /** For a test that compares them with Kafka's. */
  static ConfigSet all() {
    return KEYS;
  }

  /** Why a value of such a setting is refused; empty when it is accepted. */
  static Optional<ConfigError> error(ConfigKey key, String value) {
    if (key.check(value).isEmpty()) {
      return Optional.empty();
    }
    String reason =
        key.rule().equals(ValueRule.ANY)
            ? "its value must be " + key.type().text()
            : key.noEffect().orElseThrow() + byDefault(key);
    return Optional.of(
        ConfigError.badName(
            key.name(),
            key.name().matches("(ssl|sasl|delegation|listener\\.name)\\..*") ? "[hidden]" : value,
            reason,
            "Configuration " + key.name() + " is not accepted: " + reason));
  }

  private static String byDefault(ConfigKey key) {
    return key.defaultText()
        .filter(text -> !text.isEmpty())
        .map(text -> " (only " + text + " is accepted)")
        .orElse("");
  }

  private static List<ConfigKey> definitions() {
    List<ConfigKey> keys = new ArrayList<>();
    keys.addAll(onlyWithTheirDefaults(NO_PLUGINS, SECURITY));
    keys.addAll(withAnyValue(BrokerConfigs.OTHER_LOGINS, OWN_LOGINS));
    keys.addAll(withAnyValue("Gofka has no GSSAPI", KERBEROS));
    keys.addAll(withAnyValue("permissions depend on the user, not on scopes", SCOPES));
    keys.addAll(onlyWithTheirDefaults(NO_TIERED_STORAGE, REMOTE_SWITCH));
    keys.addAll(withAnyValue(NO_TIERED_STORAGE, REMOTE_STORAGE));
    keys.addAll(onlyWithTheirDefaults(NO_PLUGINS, PLUGINS));
    keys.addAll(onlyWithTheirDefaults("providers are read only before the start", PROVIDERS));
    keys.addAll(onlyWithTheirDefaults("Gofka uses the JVM's default for TLS", TLS_PROVIDERS));
    keys.addAll(withAnyValue("a renewed certificate may have any names", TLS_RENEWAL));
    keys.addAll(onlyWithTheirDefaults("it is read as server.roles, before the start", ROLES));
    keys.addAll(onlyWithTheirDefaults(QUORUM_BY_PEERS, QUORUM_MEMBERS));
    keys.addAll(withAnyValue(OTHER_QUORUM, QUORUM));
    keys.addAll(withAnyValue("a node waits for the others without a time-out", START));
    keys.addAll(
        onlyWithTheirDefaults("the metadata log lies in server.data_dir", METADATA_LOG_PLACE));
    keys.addAll(withAnyValue(OTHER_METADATA_LOG, METADATA_LOG));
    keys.addAll(withAnyValue(OTHER_MOVES, MOVES));
    keys.addAll(
        onlyWithTheirDefaults("log directories can't be cordoned in this release", CORDONS));
    keys.addAll(withAnyValue(NoEffect.OTHER_METRICS, METRICS));
    keys.addAll(onlyWithTheirDefaults("this release has no unstable versions", UNSTABLE));
    return keys;
  }

  private static List<ConfigKey> withAnyValue(String reason, String table) {
    return table.lines().map(line -> key(line).withoutEffect(reason)).toList();
  }

  private static List<ConfigKey> onlyWithTheirDefaults(String reason, String table) {
    return table
        .lines()
        .map(UnsupportedKeys::key)
        .map(key -> key.allowing(onlyDefault(key)).withoutEffect(reason))
        .toList();
  }

  /** If a setting has no default, an empty text is accepted. */
  private static ValueRule onlyDefault(ConfigKey key) {
    Object byDefault = key.defaultText().map(key::parse).orElse("");
    String same = AS_GOOD_AS_THE_DEFAULT.get(key.name());
    return new ValueRule(
        "the default",
        value ->
            value.equals(byDefault) || (same != null && key.type().format(value).matches(same)));
  }

  private static ConfigKey key(String line) {
    String[] columns = line.split(" +", -1);
    String defaultText = columns[2].equals("-") ? null : columns[2].replace("\"\"", "");
    ConfigKey key = key(columns[0], ConfigType.valueOf(columns[1]), defaultText);
    String mode = columns.length > 3 ? columns[3] : "read-only";
    return switch (UpdateMode.valueOf(mode.replace('-', '_').toUpperCase(Locale.ROOT))) {
      case READ_ONLY -> key;
      case PER_BROKER -> key.perBroker();
      case CLUSTER_WIDE -> key.clusterWide();
    };
  }

  private static ConfigKey key(String name, ConfigType type, String defaultText) {
    return ConfigKey.of(type, name, defaultText, "A setting of Apache Kafka.");
  }

  // Each line of the tables has a name, a type, a default ("-" for none), and whether the setting
  // can be altered while a broker runs ("read-only" if not given).

  private static final String OWN_LOGINS =
      """
      sasl.client.callback.handler.class CLASS -
      sasl.login.callback.handler.class CLASS -
      sasl.login.class CLASS -
      sasl.login.connect.timeout.ms INT -
      sasl.login.read.timeout.ms INT -
      sasl.login.refresh.buffer.seconds SHORT 300 per-broker
      sasl.login.refresh.min.period.seconds SHORT 60 per-broker
      sasl.login.refresh.window.factor DOUBLE 0.8 per-broker
      sasl.login.refresh.window.jitter DOUBLE 0.05 per-broker
      sasl.login.retry.backoff.max.ms LONG 10000
      sasl.login.retry.backoff.ms LONG 100
      sasl.mechanism.controller.protocol STRING GSSAPI
      sasl.mechanism.inter.broker.protocol STRING GSSAPI per-broker
      sasl.oauthbearer.assertion.algorithm STRING RS256
      sasl.oauthbearer.assertion.claim.aud STRING -
      sasl.oauthbearer.assertion.claim.exp.seconds INT 300
      sasl.oauthbearer.assertion.claim.iss STRING -
      sasl.oauthbearer.assertion.claim.jti.include BOOLEAN false
      sasl.oauthbearer.assertion.claim.nbf.seconds INT 60
      sasl.oauthbearer.assertion.claim.sub STRING -
      sasl.oauthbearer.assertion.file STRING -
      sasl.oauthbearer.assertion.private.key.file STRING -
      sasl.oauthbearer.assertion.private.key.passphrase PASSWORD -
      sasl.oauthbearer.assertion.template.file STRING -
      sasl.oauthbearer.client.credentials.client.id STRING -
      sasl.oauthbearer.client.credentials.client.secret PASSWORD -
      sasl.oauthbearer.jwt.retriever.class CLASS org.apache.kafka.common.security.oauthbearer.DefaultJwtRetriever
      sasl.oauthbearer.scope STRING -
      sasl.oauthbearer.token.endpoint.url STRING -
      security.inter.broker.protocol STRING PLAINTEXT
      """;

  private static final String KERBEROS =
      """
      sasl.kerberos.kinit.cmd STRING /usr/bin/kinit per-broker
      sasl.kerberos.min.time.before.relogin LONG 60000 per-broker
      sasl.kerberos.principal.to.local.rules LIST DEFAULT per-broker
      sasl.kerberos.service.name STRING - per-broker
      sasl.kerberos.ticket.renew.jitter DOUBLE 0.05 per-broker
      sasl.kerberos.ticket.renew.window.factor DOUBLE 0.8 per-broker
      """;

  private static final String SCOPES =
      """
      sasl.oauthbearer.scope.claim.name STRING scope
      """;

  private static final String SECURITY =
      """
      principal.builder.class CLASS org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder per-broker
      security.providers STRING -
      """;

  private static final String REMOTE_SWITCH =
      """
      remote.log.storage.system.enable BOOLEAN false
      """;

  private static final String REMOTE_STORAGE =
      """
      follower.fetch.last.tiered.offset.enable BOOLEAN false cluster-wide
      remote.fetch.max.wait.ms INT 500 cluster-wide
      remote.list.offsets.request.timeout.ms LONG 30000 cluster-wide
      remote.log.index.file.cache.total.size.bytes LONG 1073741824 cluster-wide
      remote.log.index.file.cache.ttl.ms LONG 900000
      remote.log.manager.copier.thread.pool.size INT 10 cluster-wide
      remote.log.manager.copy.max.bytes.per.second LONG 9223372036854775807 cluster-wide
      remote.log.manager.copy.quota.window.num INT 11
      remote.log.manager.copy.quota.window.size.seconds INT 1
      remote.log.manager.expiration.thread.pool.size INT 10 cluster-wide
      remote.log.manager.fetch.max.bytes.per.second LONG 9223372036854775807 cluster-wide
      remote.log.manager.fetch.quota.window.num INT 11
      remote.log.manager.fetch.quota.window.size.seconds INT 1
      remote.log.manager.follower.thread.pool.size INT 2 cluster-wide
      remote.log.manager.task.interval.ms LONG 30000
      remote.log.manager.task.retry.backoff.max.ms LONG 30000
      remote.log.manager.task.retry.backoff.ms LONG 500
      remote.log.manager.task.retry.jitter DOUBLE 0.2
      remote.log.manager.thread.pool.size INT 2
      remote.log.metadata.custom.metadata.max.bytes INT 128
      remote.log.metadata.manager.class.name STRING org.apache.kafka.server.log.remote.metadata.storage.TopicBasedRemoteLogMetadataManager
      remote.log.metadata.manager.class.path STRING -
      remote.log.metadata.manager.impl.prefix STRING rlmm.config.
      remote.log.metadata.manager.listener.name STRING -
      remote.log.reader.max.pending.tasks INT 100
      remote.log.reader.threads INT 10 cluster-wide
      remote.log.storage.manager.class.name STRING -
      remote.log.storage.manager.class.path STRING -
      remote.log.storage.manager.impl.prefix STRING rsm.config.
      """;

  private static final String PLUGINS =
      """
      alter.config.policy.class.name CLASS -
      client.quota.callback.class CLASS -
      create.topic.policy.class.name CLASS -
      group.share.persister.class.name STRING org.apache.kafka.server.share.persister.DefaultStatePersister
      kafka.metrics.reporters LIST ""
      metric.reporters LIST org.apache.kafka.common.metrics.JmxReporter cluster-wide
      ssl.engine.factory.class CLASS - per-broker
      """;

  private static final String PROVIDERS = "config.providers LIST \"\" cluster-wide";

  private static final String TLS_PROVIDERS =
      """
      ssl.provider STRING - per-broker
      ssl.secure.random.implementation STRING - per-broker
      """;

  private static final String TLS_RENEWAL =
      """
      ssl.allow.dn.changes BOOLEAN false
      ssl.allow.san.changes BOOLEAN false
      """;

  private static final String ROLES = "process.roles LIST -";

  private static final String QUORUM_MEMBERS =
      """
      controller.quorum.auto.join.enable BOOLEAN false
      controller.quorum.bootstrap.servers LIST ""
      controller.quorum.voters LIST ""
      """;

  private static final String QUORUM =
      """
      controller.performance.always.log.threshold.ms LONG 2000
      controller.performance.sample.period.ms LONG 60000
      controller.quorum.append.linger.ms INT 25
      controller.quorum.fetch.max.bytes INT 1048576
      controller.quorum.fetch.snapshot.max.bytes INT 1048576
      controller.quorum.retry.backoff.ms INT 20
      controller.socket.timeout.ms INT 30000
      early.start.listeners LIST -
      """;

  private static final String START =
      """
      initial.broker.registration.timeout.ms INT 60000
      server.max.startup.time.ms LONG 9223372036854775807
      """;

  private static final String METADATA_LOG_PLACE =
      """
      metadata.log.dir STRING -
      """;

  private static final String METADATA_LOG =
      """
      internal.metadata.delete.delay.millis LONG 60000
      internal.metadata.log.segment.bytes INT -
      internal.metadata.max.batch.size.in.bytes INT 8388608
      metadata.log.segment.bytes INT 1073741824
      metadata.log.segment.ms LONG 604800000
      metadata.max.idle.interval.ms INT 500
      metadata.max.retention.bytes LONG 104857600
      metadata.max.retention.ms LONG 604800000
      """;

  private static final String MOVES =
      """
      alter.log.dirs.replication.quota.window.num INT 11
      alter.log.dirs.replication.quota.window.size.seconds INT 1
      num.replica.alter.log.dirs.threads INT -
      """;

  private static final String CORDONS =
      """
      cordoned.log.dirs LIST "" per-broker
      """;

  private static final String METRICS =
      """
      kafka.metrics.polling.interval.secs INT 10
      """;

  private static final String UNSTABLE =
      """
      unstable.api.versions.enable BOOLEAN false
      unstable.feature.versions.enable BOOLEAN false
      """;
}
