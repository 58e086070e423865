package io.gofka.client.facade;

import static io.gofka.client.facade.Property.choice;
import static io.gofka.client.facade.Property.duration;

import io.gofka.client.group.GroupProtocol;
import io.gofka.client.group.GroupSettings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The properties behind {@link GroupSettings}. */
final class GroupProperties {
  private static final GroupSettings DEFAULTS = GroupSettings.defaults();

  private static final Property<Integer> SESSION_TIMEOUT =
      duration(
          "session.timeout.ms",
          1,
          DEFAULTS.sessionTimeoutMs(),
          "Time without a heartbeat after which the partitions of a consumer move to others. If you set it, groups use the classic protocol; otherwise the brokers' group.consumer.session.timeout.ms applies where they have the consumer protocol.");
  private static final Property<Integer> HEARTBEAT =
      duration(
          "heartbeat.interval.ms",
          1,
          DEFAULTS.heartbeatIntervalMs(),
          "Longest time between two heartbeats; shorter than session.timeout.ms. The brokers may ask for less.");

  private static final Property<GroupProtocol> PROTOCOL =
      choice(
          "group.protocol",
          new TreeMap<>(
              Map.of(
                  "auto", GroupProtocol.AUTO,
                  "classic", GroupProtocol.CLASSIC,
                  "consumer", GroupProtocol.CONSUMER)),
          DEFAULTS.protocol(),
          "With auto, a classic group stays classic, and other groups use the consumer protocol where the brokers have it. With consumer, a member converts a classic group.");

  static final List<Property<?>> ALL = List.of(PROTOCOL, SESSION_TIMEOUT, HEARTBEAT);

  private GroupProperties() {}

  static GroupSettings read(GivenProperties given) {
    int sessionMs = given.read(SESSION_TIMEOUT);
    int heartbeatMs = given.read(HEARTBEAT);
    if (heartbeatMs >= sessionMs) {
      given.mistake(
          HEARTBEAT.name(),
          "must be shorter than "
              + SESSION_TIMEOUT.name()
              + ": one is "
              + heartbeatMs
              + ", the other "
              + sessionMs);
    }
    return new GroupSettings(
        sessionMs, heartbeatMs, DEFAULTS.rebalanceTimeoutMs(), protocol(given));
  }

  private static GroupProtocol protocol(GivenProperties given) {
    GroupProtocol chosen = given.read(PROTOCOL);
    if (!given.values().containsKey(SESSION_TIMEOUT.name())) {
      return chosen;
    }
    if (chosen == GroupProtocol.CONSUMER) {
      given.mistake(
          SESSION_TIMEOUT.name(),
          "can't be used with group.protocol=consumer: set the group's consumer.session.timeout.ms");
    }
    return GroupProtocol.CLASSIC;
  }
}
