package io.gofka.dashboard.area.topic;

import io.gofka.client.ConfigResource;
import io.gofka.client.Setting;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.login.LoginRule;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigDescriptions;
import io.gofka.platform.config.ConfigEntry;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The defaults of topics' settings, as the brokers are configured. */
public final class TopicDefaults {
  private static final long LAST_MS = 60_000;

  /** Settings of brokers that provide the defaults of topics. */
  private static final Set<String> INHERITED =
      TopicConfigs.KEYS.keys().stream()
          .flatMap(key -> key.inherited().stream())
          .map(ConfigKey.Inherited::name)
          .collect(Collectors.toSet());

  private final Cluster cluster;
  private final ClientAnswers client;
  private final LoginRule login;
  private BrokerConfig broker = BrokerConfig.DEFAULTS;
  private Map<String, Optional<String>> values = described();
  private Future<Void> learned = Future.succeededFuture();
  private long learnedAtMs = Long.MIN_VALUE / 2;

  public TopicDefaults(Cluster cluster, ClientAnswers client, LoginRule login) {
    this.login = login;
    this.cluster = cluster;
    this.client = client;
  }

  /**
   * Asks a broker, unless that was done lately. Brokers are configured alike, so one tells for all.
   * Never fails: when no broker answers, what was known stays. With a login, the settings of this
   * node are used, because not every user may ask for those of a broker.
   */
  public Future<Void> renew() {
    if (cluster.topicDefaults().isPresent()) {
      return Future.succeededFuture();
    }
    if (login.isRequired()) {
      if (!login.config().equals(broker)) {
        broker = login.config();
        values = described();
      }
    } else if (cluster.nowMs() - learnedAtMs >= LAST_MS) {
      learnedAtMs = cluster.nowMs();
      learned =
          cluster.image().brokers().values().stream()
              .filter(BrokerImage::isActive)
              .findFirst()
              .map(
                  one ->
                      client
                          .ask(
                              Caller.ANYBODY,
                              "The brokers' settings are unknown.",
                              gofka -> gofka.admin().settings(ConfigResource.broker(one.id())))
                          .onSuccess(settings -> learn(values(settings)))
                          .<Void>mapEmpty()
                          .otherwiseEmpty())
              .orElse(Future.succeededFuture());
    }
    return learned;
  }

  private static Map<String, String> values(Map<String, Setting> settings) {
    Map<String, String> values = new HashMap<>();
    settings.forEach((name, setting) -> setting.value().ifPresent(text -> values.put(name, text)));
    return values;
  }

  /** The settings of a broker, by their Kafka names. */
  void learn(Map<String, String> settings) {
    broker =
        BrokerConfig.of(
            settings.entrySet().stream()
                .filter(each -> INHERITED.contains(each.getKey()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    values = described();
  }

  private Map<String, Optional<String>> described() {
    return ConfigDescriptions.describe(
            io.gofka.platform.config.ConfigResource.topic("any"), Map.of(), broker)
        .stream()
        .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
  }

  /** The settings of a topic with these overrides. */
  public TopicConfig topic(Map<String, String> overrides) {
    Map<String, String> settings = new HashMap<>(cluster.topicDefaults().orElse(Map.of()));
    settings.putAll(overrides);
    return TopicConfig.of(broker, settings);
  }

  /**
   * The value that a setting has in topics without an override. Empty if the cluster hasn't told
   * it.
   */
  Optional<String> value(String setting) {
    return cluster
        .topicDefaults()
        .map(told -> Optional.ofNullable(told.get(setting)))
        .orElseGet(() -> Optional.of(values.getOrDefault(setting, Optional.empty()).orElse("")));
  }
}
