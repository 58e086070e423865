package io.gofka.tools.clusterfile.apply;

import static io.gofka.tools.clusterfile.apply.Answers.await;
import static io.gofka.tools.schema.Subjects.orEmpty;

import io.gofka.client.admin.TopicSettings;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.schema.Registry;
import io.gofka.schema.SubjectVersion;
import io.gofka.schema.Version;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.admin.UserGroupAdmin;
import io.gofka.tools.clusterfile.ClusterFile;
import io.gofka.tools.clusterfile.ClusterState;
import io.gofka.tools.clusterfile.ClusterState.Dependents;
import io.gofka.tools.clusterfile.Kind;
import io.gofka.tools.clusterfile.Validation;
import io.smallrye.mutiny.Uni;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads what may still need the topics and schemas that a plan could delete. */
final class DependentsReader {
  private static final int TOPICS_PER_REQUEST = 200;

  /** The state of a mirror's topic in DescribeMirrors. */
  private static final byte PROMOTED = 3;

  private final Tools tools;
  private final ClusterFile file;
  private final Dependents found = Dependents.empty();

  DependentsReader(Tools tools, ClusterFile file) {
    this.tools = tools;
    this.file = file;
  }

  Dependents found() {
    return found;
  }

  /** Asks nothing if the file has all the topics that it owns by a prefix. */
  void readForTopics(Set<String> existing) {
    List<String> prefixes = file.owns().prefixes(Kind.TOPICS);
    if (existing.stream()
        .filter(name -> !file.topics().containsKey(name))
        .anyMatch(name -> prefixes.stream().anyMatch(name::startsWith))) {
      readTopicsAndMirrors();
    }
  }

  void readForSchemas(Registry registry, Map<String, ClusterState.Subject> existing) {
    boolean lacksSubjects = false;
    for (var subject : existing.entrySet()) {
      ClusterFile.Subject wanted = file.schemas().get(subject.getKey());
      List<Version> live = subject.getValue().live();
      if (wanted != null) {
        newerThan(wanted, subject.getValue()).forEach(it -> readReferrers(registry, it));
      } else if (file.owns().covers(Kind.SCHEMAS, subject.getKey()) && !live.isEmpty()) {
        live.forEach(it -> readReferrers(registry, it));
        lacksSubjects = true;
      }
    }
    if (lacksSubjects) {
      readTopicsAndMirrors();
      readValidation();
    }
  }

  private static List<Version> newerThan(ClusterFile.Subject wanted, ClusterState.Subject actual) {
    if (wanted.versions().isEmpty()) {
      return List.of();
    }
    Version last =
        actual.matches().get(wanted.versions().get(wanted.versions().size() - 1).schema());
    return actual.live().stream()
        .filter(it -> last != null && it.version() > last.version())
        .toList();
  }

  /** A registry that doesn't tell the referrers still refuses the deletion. */
  private void readReferrers(Registry registry, Version version) {
    Set<SubjectVersion> referrers = new LinkedHashSet<>();
    Answers.tolerateRefusal(
        () -> {
          for (int id : await(registry.referencedBy(version.subject(), version.version()))) {
            referrers.addAll(await(orEmpty(registry.usesOf(id, false))).orElse(List.of()));
          }
        },
        reason -> {});
    found.referrers().put(new SubjectVersion(version.subject(), version.version()), referrers);
  }

  /**
   * Apache Kafka has no mirrors. A user who may not list them may not list the ACLs either, and so
   * can't own a prefix.
   */
  private void readTopicsAndMirrors() {
    if (!found.topics().isEmpty()) {
      return;
    }
    found.topics().addAll(await(tools.topics().listing()).topics().keySet());
    Uni<List<DescribedMirror>> mirrors =
        tools.mirrors().list().onFailure(UserGroupAdmin::isUnsupported).recoverWithItem(List.of());
    Answers.tolerateRefusal(
        () ->
            await(mirrors).stream()
                .flatMap(mirror -> mirror.topics().stream())
                .filter(topic -> topic.state() != PROMOTED)
                .forEach(topic -> found.mirrored().add(topic.name())),
        reason -> {});
  }

  private void readValidation() {
    List<String> names = List.copyOf(found.topics());
    for (int from = 0; from < names.size(); from += TOPICS_PER_REQUEST) {
      List<String> part = names.subList(from, Math.min(names.size(), from + TOPICS_PER_REQUEST));
      for (TopicSettings topic : await(tools.topics().settings(part))) {
        if (topic.error() != ErrorCode.NONE) {
          found.undescribed().add(topic.topic());
        }
        Validation.of(topic.own()).ifPresent(it -> found.validation().put(topic.topic(), it));
      }
    }
  }
}
