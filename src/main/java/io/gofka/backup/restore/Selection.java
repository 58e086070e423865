package io.gofka.backup.restore;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.backup.format.Point;
import io.gofka.backup.format.SavedTopic;
import io.gofka.platform.config.NamePattern;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * What the user wants to restore. Without topics and groups, that is everything.
 *
 * @param exclude a regular expression for topics to leave out of everything; empty for none
 * @param newName for the only topic
 * @param groups only these groups' offsets; without topics, no records
 * @param atMs wall clock; empty for the latest point, or the point of an unfinished restore
 */
public record Selection(
    Set<String> topics,
    String exclude,
    Optional<String> newName,
    Set<String> groups,
    boolean withoutGroups,
    OptionalLong atMs) {
  public static final Selection EVERYTHING =
      new Selection(Set.of(), "", Optional.empty(), Set.of(), false, OptionalLong.empty());

  /**
   * @throws IllegalArgumentException for options that exclude each other
   */
  public Selection {
    if (newName.isPresent() && topics.size() != 1) {
      throw new IllegalArgumentException("--as needs exactly one --topic");
    }
    if (!groups.isEmpty() && (withoutGroups || newName.isPresent())) {
      throw new IllegalArgumentException("--group can't be combined with --as or --no-groups");
    }
    if (!exclude.isEmpty() && !(topics.isEmpty() && groups.isEmpty())) {
      throw new IllegalArgumentException("--exclude can't be combined with --topic or --group");
    }
  }

  /** Apart from what is excluded. */
  boolean isEverything() {
    return topics.isEmpty() && groups.isEmpty();
  }

  boolean isOnlyOffsets() {
    return topics.isEmpty() && !groups.isEmpty();
  }

  boolean hasGroups() {
    return !withoutGroups && newName.isEmpty();
  }

  List<SavedTopic> topicsOf(Point point) {
    var excluded = new NamePattern(exclude, "excluded topics");
    return point.topics().stream()
        .filter(
            it ->
                topics.isEmpty()
                    ? groups.isEmpty() && !excluded.matches(it.name())
                    : topics.contains(it.name()))
        .toList();
  }

  /** Why the point doesn't have all that is wanted; empty if it has. */
  Optional<String> lackOf(Point point) {
    Stream<String> missingTopics =
        topics.stream()
            .filter(it -> point.topic(it).isEmpty())
            .map(it -> "it has no topic '" + it + "'.");
    Stream<String> missingGroups =
        groups.stream()
            .filter(it -> !point.allGroups().containsKey(it))
            .map(it -> "it has no group '" + it + "'.");
    Stream<String> incomplete =
        point.topics().stream()
            .filter(it -> !it.isComplete() && isNeeded(it, point))
            .map(it -> "topic '" + it.name() + "' is incomplete. " + it.problem());
    Stream<String> unreadGroups =
        Stream.of(point.groupsProblem())
            .filter(it -> !it.isEmpty() && hasGroups() && groups.isEmpty())
            .map(
                it -> "group offsets are missing (" + it + "); --no-groups restores without them.");
    return Stream.of(missingTopics, missingGroups, incomplete, unreadGroups)
        .flatMap(lacks -> lacks)
        .findFirst();
  }

  /** The offsets in an incomplete topic are capped at the records that were copied. */
  private boolean isNeeded(SavedTopic topic, Point point) {
    if (isOnlyOffsets()) {
      return groups.stream()
          .flatMap(group -> point.allGroups().getOrDefault(group, Map.of()).keySet().stream())
          .anyMatch(partition -> partition.topic().equals(topic.name()));
    }
    return topics.isEmpty()
        ? !new NamePattern(exclude, "excluded topics").matches(topic.name())
        : topics.contains(topic.name());
  }

  /** The name of the restore's mirror, which is the same when the command is repeated. */
  String restoreName(String backupClusterId) {
    String choice =
        String.join(
            "\n", backupClusterId, new TreeSet<>(topics).toString(), exclude, newName.orElse(""));
    return "restore-" + UUID.nameUUIDFromBytes(choice.getBytes(UTF_8)).toString().substring(0, 8);
  }
}
