package io.gofka.tools.clusterfile;

import io.gofka.common.Scram;
import io.gofka.schema.Schema;
import io.gofka.schema.SubjectVersion;
import io.gofka.schema.Version;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.Quota;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * What a cluster has of the resources that a file names or owns. A resource that is missing here
 * doesn't exist, unless a {@link Gap} covers it.
 *
 * @param groups the settings that each group has of its own
 * @param users the iterations of each credential
 * @param userGroups the members of each group; empty if the cluster can't list user groups
 * @param acls empty if the cluster has no authorizer
 * @param quotas by the text of their entities
 * @param registry the settings of the whole schema registry
 * @param connectors the settings of each, with masked secrets
 * @param workers the URLs of the Connect cluster that has the connectors
 */
public record ClusterState(
    SortedMap<String, Topic> topics,
    SortedMap<String, SortedMap<String, String>> groups,
    SortedMap<String, Map<Scram, Integer>> users,
    Optional<SortedMap<String, List<String>>> userGroups,
    Optional<List<Acl>> acls,
    SortedMap<String, Quota> quotas,
    SortedMap<String, String> registry,
    SortedMap<String, Subject> schemas,
    SortedMap<String, SortedMap<String, String>> connectors,
    List<String> workers,
    Dependents dependents,
    List<Gap> gaps) {

  /**
   * What may still need a resource that the file lacks. Empty where a plan deletes nothing.
   *
   * @param topics the names of all topics that the user may describe
   * @param mirrored the topics of mirrors, unless they are promoted
   * @param validation of the topics that validate their records
   * @param undescribed the topics whose settings the user may not read
   * @param referrers of versions of subjects: the live versions that refer to them
   */
  public record Dependents(
      Set<String> topics,
      Set<String> mirrored,
      SortedMap<String, Validation> validation,
      Set<String> undescribed,
      Map<SubjectVersion, Set<SubjectVersion>> referrers) {
    public static Dependents empty() {
      return new Dependents(
          new HashSet<>(), new HashSet<>(), new TreeMap<>(), new HashSet<>(), new HashMap<>());
    }
  }

  /**
   * @param replicas the fewest that a partition has, without those that a reassignment is adding
   * @param own the settings that are set for this topic
   * @param effective all settings, with the defaults
   */
  public record Topic(
      UUID id,
      int partitions,
      int replicas,
      SortedMap<String, String> own,
      Map<String, String> effective) {}

  /**
   * @param settings those that are set for this subject
   * @param versions in ascending order, with those that are deleted softly
   * @param matches the version that the registry finds for each of the file's schemas that it has
   */
  public record Subject(
      SortedMap<String, String> settings, List<Version> versions, Map<Schema, Version> matches) {
    public List<Version> live() {
      return versions.stream().filter(version -> !version.deleted()).toList();
    }
  }

  /**
   * Something that could not be read.
   *
   * @param name of a resource, or a pattern whose list is incomplete; empty for the whole kind
   * @param unsupported whether this release of Kafka tells it to no client
   */
  public record Gap(Kind kind, Optional<String> name, String reason, boolean unsupported) {
    public Gap(Kind kind, Optional<String> name, String reason) {
      this(kind, name, reason, false);
    }

    public String message() {
      return name.map(it -> kind.noun() + " " + it).orElse(kind.section())
          + " can't be read: "
          + reason;
    }
  }

  public boolean knows(Kind kind) {
    return gaps.stream().noneMatch(gap -> gap.kind() == kind && gap.name().isEmpty());
  }

  public boolean knows(Kind kind, String name) {
    return gaps.stream()
        .noneMatch(gap -> gap.kind() == kind && gap.name().map(name::equals).orElse(true));
  }
}
