package io.gofka.tools.clusterfile;

import io.gofka.common.Scram;
import io.gofka.schema.Schema;
import io.gofka.tools.admin.Acl;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a file wants a cluster to have. It has no password, only references.
 *
 * @param name of the file, for messages
 * @param text with the line ends of Unix; empty for an export
 * @param acls each with its line
 * @param quotas by the text of their entities
 * @param registry the settings of the whole schema registry
 * @param schemas by subject
 */
public record ClusterFile(
    String name,
    String text,
    Ownership owns,
    SortedMap<String, Topic> topics,
    SortedMap<String, Settings> groups,
    SortedMap<String, User> users,
    SortedMap<String, UserGroup> userGroups,
    SortedMap<Acl, Integer> acls,
    SortedMap<String, Limits> quotas,
    Settings registry,
    SortedMap<String, Subject> schemas,
    SortedMap<String, Connector> connectors) {

  /**
   * A connector of Kafka Connect.
   *
   * @param secrets references in the form {@code ${provider:…}}, by the names of further settings
   */
  public record Connector(Settings settings, SortedMap<String, String> secrets) {}

  /** A number that is empty is the broker's default for a new topic, and is never compared. */
  public record Topic(OptionalInt partitions, OptionalInt replicas, Settings settings) {
    public int line() {
      return settings.line();
    }
  }

  /**
   * @param passwordReference in the form {@code ${provider:…}}
   * @param iterations the least that each credential must have
   */
  public record User(int line, String passwordReference, Set<Scram> mechanisms, int iterations) {}

  /**
   * @param members sorted names of users
   */
  public record UserGroup(int line, List<String> members) {}

  /** The limits of one entity, as in {@link io.gofka.tools.admin.Quota}. */
  public record Limits(Map<String, Optional<String>> entity, Settings limits) {}

  /**
   * @param versions the oldest first; those with numbers come before the others
   */
  public record Subject(Settings settings, List<SchemaVersion> versions) {}

  /**
   * @param numbers empty if the registry chooses them
   */
  public record SchemaVersion(int line, Schema schema, Optional<Numbers> numbers) {}

  /** Records name a schema by its id, and other schemas refer to it by its version. */
  public record Numbers(int version, int id) {}

  /** A file that has nothing but {@code owns}. */
  public static ClusterFile owning(Ownership owns) {
    return new ClusterFile(
        "",
        "",
        owns,
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeMap<>(Acl.ORDER),
        new TreeMap<>(),
        Settings.NONE,
        new TreeMap<>(),
        new TreeMap<>());
  }

  /** Whether the file says anything about this kind. Other kinds aren't read from the cluster. */
  public boolean concerns(Kind kind) {
    return !owns.of(kind).isEmpty()
        || !switch (kind) {
          case TOPICS -> topics.isEmpty();
          case GROUPS -> groups.isEmpty();
          case USERS -> users.isEmpty();
          case USER_GROUPS -> userGroups.isEmpty();
          case ACLS -> acls.isEmpty();
          case QUOTAS -> quotas.isEmpty();
          case CONNECTORS -> connectors.isEmpty();
          case SCHEMAS -> schemas.isEmpty() && registry.values().isEmpty();
        };
  }

  /** The same file for a small cluster: no topic has or needs more replicas than {@code most}. */
  public ClusterFile withReplicasUpTo(int most) {
    SortedMap<String, Topic> smaller = new TreeMap<>();
    topics.forEach(
        (topic, wanted) -> {
          SortedMap<String, String> values = new TreeMap<>(wanted.settings().values());
          values.computeIfPresent(
              "min.insync.replicas",
              (key, value) ->
                  value.matches("\\d{1,9}")
                      ? Integer.toString(Math.min(most, Integer.parseInt(value)))
                      : value);
          smaller.put(
              topic,
              new Topic(
                  wanted.partitions(),
                  wanted.replicas().stream().map(count -> Math.min(most, count)).findFirst(),
                  new Settings(wanted.line(), values, wanted.settings().lines())));
        });
    return new ClusterFile(
        name,
        text,
        owns,
        smaller,
        groups,
        users,
        userGroups,
        acls,
        quotas,
        registry,
        schemas,
        connectors);
  }
}
