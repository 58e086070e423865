package io.gofka.cli.config;

import static io.gofka.platform.config.GroupConfigs.ERRORS_DEADLETTERQUEUE_COPY_RECORD_ENABLE;
import static io.gofka.platform.config.GroupConfigs.ERRORS_DEADLETTERQUEUE_TOPIC_NAME;

import io.gofka.client.ConfigResource;
import io.gofka.client.GofkaException;
import io.gofka.client.value.NamedResource;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Uni;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Says what a change of a share group's settings costs its dead letters. */
final class DeadLetterWarnings {
  private static final String TOPIC = ERRORS_DEADLETTERQUEUE_TOPIC_NAME.name();
  private static final String COPY = ERRORS_DEADLETTERQUEUE_COPY_RECORD_ENABLE.name();

  private DeadLetterWarnings() {}

  /** Empty also for a user who may not read the group's settings. */
  static Uni<Optional<String>> of(
      Tools tools, ConfigResource group, Map<String, String> set, Set<String> removed) {
    if (NamedResource.of(group).kind() != NamedResource.Kind.GROUP
        || Stream.of(TOPIC, COPY).noneMatch(it -> set.containsKey(it) || removed.contains(it))) {
      return Uni.createFrom().item(Optional.empty());
    }
    return tools
        .admin()
        .settings(group)
        .map(
            settings -> {
              Map<String, String> before = new HashMap<>();
              settings.forEach((name, it) -> before.put(name, it.value().orElse("")));
              Map<String, String> after = new HashMap<>(before);
              after.putAll(set);
              after.keySet().removeAll(removed);
              return between(before, after);
            })
        .onFailure(GofkaException.AccessDenied.class)
        .recoverWithItem(Optional.empty());
  }

  private static Optional<String> between(Map<String, String> before, Map<String, String> after) {
    if (hasTopic(after) && !Boolean.parseBoolean(after.getOrDefault(COPY, "").strip())) {
      return Optional.of(
          "Dead letters will lack the key, value and headers of their records. To keep those, set %s=true."
              .formatted(COPY));
    }
    return hasTopic(before) && !hasTopic(after)
        ? Optional.of("Records that still wait for their dead letters are dropped without them.")
        : Optional.empty();
  }

  private static boolean hasTopic(Map<String, String> settings) {
    return !settings.getOrDefault(TOPIC, "").isBlank();
  }
}
