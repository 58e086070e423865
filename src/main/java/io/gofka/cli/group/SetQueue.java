package io.gofka.cli.group;

import static io.gofka.platform.config.GroupConfigs.ERRORS_DEADLETTERQUEUE_COPY_RECORD_ENABLE;
import static io.gofka.platform.config.GroupConfigs.ERRORS_DEADLETTERQUEUE_TOPIC_NAME;
import static io.gofka.platform.config.GroupConfigs.GOFKA_SHARE_KEY_ORDER;
import static io.gofka.platform.config.GroupConfigs.GOFKA_SHARE_RETRY_BACKOFF_MAX_MS;
import static io.gofka.platform.config.GroupConfigs.GOFKA_SHARE_RETRY_BACKOFF_MS;
import static io.gofka.platform.config.GroupConfigs.SHARE_AUTO_OFFSET_RESET;
import static io.gofka.platform.config.GroupConfigs.SHARE_DELIVERY_COUNT_LIMIT;
import static io.gofka.platform.config.TopicConfigs.ERRORS_DEADLETTERQUEUE_GROUP_ENABLE;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.ProgramFile;
import io.gofka.cli.text.PositionText;
import io.gofka.client.ConfigResource;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.GroupDetails;
import io.gofka.client.NewTopic;
import io.gofka.client.value.Place;
import io.gofka.common.ErrorCode;
import io.gofka.common.Units;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.queue.QueueAdmin;
import io.gofka.tools.queue.QueueSettings;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka groups set-queue}. */
@Command(
    name = "set-queue",
    description = {
      "Set up a share group as a queue: start, key order, retries, dead letters.",
      "The group needn't exist yet. Settings that you leave out stay as they are."
    },
    abbreviateSynopsis = true,
    footer = {"", "Example:", "  gofka groups set-queue workers --key-order --backoff 10s"})
final class SetQueue implements Callable<Integer> {
  private static final int LOWEST_DELIVERY_LIMIT = 2;

  @Mixin private ClientConnection connection;

  @Parameters(paramLabel = "GROUP", description = "Name of the share group.")
  private String group;

  @Option(
      names = "--from",
      paramLabel = "POSITION",
      description =
          "Where it starts in topics that it hasn't read: earliest, latest, or an age such as 1h.")
  private String from;

  @Option(
      names = "--key-order",
      description = "Deliver the records of each key one after the other.")
  private boolean keyOrder;

  @Option(names = "--no-key-order", description = "Deliver records in any order.")
  private boolean noKeyOrder;

  @Option(
      names = "--backoff",
      paramLabel = "DURATION",
      description = "Pause before a failed record comes again, such as 10s. It doubles each time.")
  private String backoff;

  @Option(
      names = "--delivery-limit",
      paramLabel = "N",
      description = "Give a record up after N deliveries; at least 2.")
  private Integer deliveryLimit;

  @Option(
      names = "--dead-letters",
      paramLabel = "TOPIC",
      description =
          "Copy rejected and given-up records to this topic, such as dlq.jobs. Creates the topic, or allows dead letters in it. Default: given-up records go to dlq.GROUP.")
  private String deadLetters;

  @Override
  public Integer call() {
    Map<String, String> settings = settings();
    return connection.use(
        kafka -> {
          ConfigResource resource = ConfigResource.group(group);
          boolean exists = isShareGroup(kafka);
          QueueAdmin admin = new QueueAdmin(kafka);
          if (backoff != null) {
            connection
                .await(admin.settings(group))
                .filter(before -> before.maxBackoffMs() > 0 && before.maxBackoffMs() < backoffMs())
                .ifPresent(
                    before ->
                        settings.put(
                            GOFKA_SHARE_RETRY_BACKOFF_MAX_MS.name(), Long.toString(backoffMs())));
          }
          if (deadLetters != null) {
            // A refused setting must leave no topic behind.
            connection.await(Tools.of(kafka).settings().validate(resource, settings, List.of()));
            prepareDeadLetterTopic(kafka);
          }
          Optional<QueueSettings> now = connection.await(admin.change(group, settings));
          List<String> lines = new ArrayList<>(List.of("Queue '" + group + "' is set up."));
          lines.addAll(new QueueReport(now, List.of()).lines());
          if (!exists) {
            lines.add(
                "The group appears in "
                    + ProgramFile.call("groups")
                    + " when its first member joins.");
          }
          connection.print(
              lines,
              JsonObject.of("group", group)
                  .put("settings", now.map(QueueReport::json).orElse(null)));
          return 0;
        });
  }

  private Map<String, String> settings() {
    Map<String, String> settings = new TreeMap<>();
    if (from != null) {
      settings.put(SHARE_AUTO_OFFSET_RESET.name(), start());
    }
    if (keyOrder && noKeyOrder) {
      throw connection.mistake("Give --key-order or --no-key-order, not both");
    }
    if (keyOrder || noKeyOrder) {
      settings.put(GOFKA_SHARE_KEY_ORDER.name(), Boolean.toString(keyOrder));
    }
    if (backoff != null) {
      settings.put(GOFKA_SHARE_RETRY_BACKOFF_MS.name(), Long.toString(backoffMs()));
    }
    if (deliveryLimit != null) {
      if (deliveryLimit < LOWEST_DELIVERY_LIMIT) {
        throw connection.mistake(
            "--delivery-limit takes a number from %s; not %s"
                .formatted(LOWEST_DELIVERY_LIMIT, deliveryLimit));
      }
      settings.put(SHARE_DELIVERY_COUNT_LIMIT.name(), deliveryLimit.toString());
    }
    if (deadLetters != null) {
      settings.put(ERRORS_DEADLETTERQUEUE_TOPIC_NAME.name(), deadLetters);
      settings.put(ERRORS_DEADLETTERQUEUE_COPY_RECORD_ENABLE.name(), "true");
    }
    if (settings.isEmpty()) {
      throw connection.mistake(
          "Give at least one of --from, --key-order, --backoff, --delivery-limit and --dead-letters");
    }
    return settings;
  }

  private long backoffMs() {
    return (backoff.equals("0") ? Optional.of(0L) : Units.durationMs(backoff))
        .orElseThrow(
            () ->
                connection.mistake(
                    "--backoff takes 0, or a duration with its unit, such as 10s; not '"
                        + backoff
                        + "'"));
  }

  private String start() {
    Place place = PositionText.parse(from).map(Place::of).orElse(null);
    if (place instanceof Place.Ago ago) {
      return QueueSettings.BY_DURATION + ago.duration();
    }
    if (place instanceof Place.Earliest || place instanceof Place.Latest) {
      return place instanceof Place.Earliest ? "earliest" : "latest";
    }
    throw connection.mistake(
        "--from takes earliest, latest, or an age such as 1h; not '%s'. For an offset or a time, use 'gofka groups reset'"
            .formatted(from));
  }

  /**
   * Refuses a group of another type: the brokers would store the settings, and never apply them.
   */
  private boolean isShareGroup(Gofka kafka) {
    GroupDetails found =
        connection.await(
            kafka
                .admin()
                .groupDetails(group)
                .onFailure(
                    cause ->
                        cause instanceof GofkaException.Refused
                            || cause instanceof GofkaException.AccessDenied)
                .recoverWithNull());
    if (found != null && found.type() != GroupDetails.Type.SHARE) {
      throw new GofkaException.Refused(
          "'%s' is a %s group, and a queue is a share group; choose another name"
              .formatted(group, GroupReport.type(found)),
          ErrorCode.INCONSISTENT_GROUP_PROTOCOL.toString());
    }
    return found != null;
  }

  private void prepareDeadLetterTopic(Gofka kafka) {
    String allowed = ERRORS_DEADLETTERQUEUE_GROUP_ENABLE.name();
    connection.await(
        kafka.admin().ensureTopic(NewTopic.of(deadLetters, 1).setting(allowed, "true")));
    ConfigResource topic = ConfigResource.topic(deadLetters);
    if (!QueueAdmin.takesDeadLetters(connection.await(kafka.admin().settings(topic)))) {
      connection.await(kafka.admin().ensureSettings(topic, Map.of(allowed, "true")));
    }
  }
}
