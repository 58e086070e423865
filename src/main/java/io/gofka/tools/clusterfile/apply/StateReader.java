package io.gofka.tools.clusterfile.apply;

import static io.gofka.tools.clusterfile.apply.Answers.await;

import io.gofka.client.ConfigResource;
import io.gofka.client.GofkaException;
import io.gofka.client.Setting;
import io.gofka.client.admin.DescribedSetting;
import io.gofka.client.admin.TopicSettings;
import io.gofka.client.connection.Failures;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.value.TopicNames;
import io.gofka.common.ErrorCode;
import io.gofka.common.Scram;
import io.gofka.common.StreamsTopics;
import io.gofka.common.TopicPartition;
import io.gofka.schema.Registry;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.Quota;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.admin.TopicListing;
import io.gofka.tools.clusterfile.ClusterFile;
import io.gofka.tools.clusterfile.ClusterState;
import io.gofka.tools.clusterfile.ClusterState.Gap;
import io.gofka.tools.clusterfile.Kind;
import io.gofka.tools.clusterfile.ManagedElsewhere;
import io.gofka.tools.connect.ConnectException;
import io.gofka.tools.connect.Connectors;
import io.gofka.tools.connect.Overview;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Reads once what a cluster has of the resources that a file names or owns. What the cluster
 * refuses to tell becomes a {@link Gap}. No request needs the leader of a partition.
 */
final class StateReader {
  private static final int TOPICS_PER_REQUEST = 200;

  private final Tools tools;
  private final Supplier<Optional<Registry>> registry;
  private final Optional<Connectors> connect;
  private final ClusterFile file;
  private final List<Gap> gaps = new ArrayList<>();
  private final SortedMap<String, ClusterState.Topic> topics = new TreeMap<>();
  private final SortedMap<String, SortedMap<String, String>> groups = new TreeMap<>();
  private final SortedMap<String, Map<Scram, Integer>> users = new TreeMap<>();
  private final SortedMap<String, Quota> quotas = new TreeMap<>();
  private final SortedMap<String, String> registrySettings = new TreeMap<>();
  private final SortedMap<String, ClusterState.Subject> subjects = new TreeMap<>();
  private Optional<SortedMap<String, List<String>>> userGroups = Optional.empty();
  private final SortedMap<String, SortedMap<String, String>> connectors = new TreeMap<>();
  private Optional<List<Acl>> acls = Optional.empty();
  private Optional<String> aclsRefused = Optional.empty();

  StateReader(
      Tools tools,
      Supplier<Optional<Registry>> registry,
      Optional<Connectors> connect,
      ClusterFile file) {
    this.connect = connect;
    this.tools = tools;
    this.registry = registry;
    this.file = file;
  }

  ClusterState readWithoutDependents() {
    return read(false);
  }

  /** Also reads what tells whether others still need an owned topic or subject. */
  ClusterState readForPlan() {
    return read(true);
  }

  private ClusterState read(boolean forPlan) {
    if (Freshness.isCutOff(tools)) {
      throw new GofkaException.Unavailable(
          "the broker gets no answer from the active controller, so what it knows may be outdated",
          null,
          false,
          null);
    }
    if (file.concerns(Kind.ACLS)
        || !file.owns().prefixes(Kind.TOPICS).isEmpty()
        || !file.owns().prefixes(Kind.SCHEMAS).isEmpty()) {
      Answers.tolerateRefusal(this::readAcls, reason -> aclsRefused = Optional.of(reason));
    }
    readKind(Kind.TOPICS, () -> readTopics(forPlan));
    readKind(Kind.GROUPS, this::readGroups);
    readKind(Kind.USERS, this::readUsers);
    readKind(Kind.USER_GROUPS, () -> userGroups = await(tools.userGroups().listIfSupported()));
    readKind(Kind.ACLS, this::checkAcls);
    readKind(
        Kind.QUOTAS,
        () -> await(tools.quotas().list()).forEach(it -> quotas.put(Quota.text(it.entity()), it)));
    readKind(Kind.SCHEMAS, this::readSchemas);
    readKind(Kind.CONNECTORS, this::readConnectors);
    DependentsReader dependents = new DependentsReader(tools, file);
    if (forPlan) {
      dependents.readForTopics(topics.keySet());
      if (!subjects.isEmpty()) {
        dependents.readForSchemas(registry.get().orElseThrow(), subjects);
      }
    }
    return new ClusterState(
        topics,
        groups,
        users,
        userGroups,
        acls,
        quotas,
        registrySettings,
        subjects,
        connectors,
        connect.map(Connectors::urls).orElse(List.of()),
        dependents.found(),
        gaps);
  }

  private void readKind(Kind kind, Runnable reading) {
    if (file.concerns(kind)) {
      Answers.catchRefusal(reading, refusal -> gap(kind, Optional.empty(), refusal));
    }
  }

  private void gap(Kind kind, Optional<String> name, RuntimeException refusal) {
    gaps.add(new Gap(kind, name, refusal.getMessage(), Failures.isUnsupported(refusal)));
  }

  private void gap(Kind kind, String name, String reason) {
    gaps.add(new Gap(kind, Optional.of(name), reason));
  }

  private void readConnectors() {
    if (connect.isEmpty()) {
      gapOfConnectors("no worker of Kafka Connect is named; give --connect");
      return;
    }
    Overview overview = await(connect.get().overview());
    // A refused login fails the command, whose error then names the options for a login.
    var problem = overview.problem().filter(it -> it.kind() != ConnectException.Kind.LOGIN_REFUSED);
    if (problem.isPresent()) {
      gapOfConnectors(problem.get().getMessage());
    } else if (!overview.known().uses(await(tools.clusterId()))) {
      gapOfConnectors("the workers of --connect use another Kafka cluster than this command");
    } else {
      connectors.putAll(await(connect.get().settings()));
    }
  }

  private void gapOfConnectors(String reason) {
    gaps.add(new Gap(Kind.CONNECTORS, Optional.empty(), reason));
  }

  private void readAcls() {
    try {
      acls = Optional.of(await(tools.acls().list()));
    } catch (GofkaException failure) {
      if (!Answers.has(failure, ErrorCode.SECURITY_DISABLED)) {
        throw failure;
      }
    }
  }

  private void checkAcls() {
    aclsRefused
        .or(
            () ->
                acls.orElse(List.of()).stream()
                    .filter(acl -> file.owns().covers(Kind.ACLS, acl.principal()))
                    .filter(
                        acl ->
                            acl.type() == Acl.Type.UNKNOWN
                                || acl.operation() == Acl.Operation.UNKNOWN)
                    .map(
                        acl ->
                            acl.principal()
                                + " has an ACL of a kind that this release doesn't know")
                    .findFirst())
        .ifPresent(reason -> gaps.add(new Gap(Kind.ACLS, Optional.empty(), reason)));
  }

  /**
   * @param names topics without the prefix that decide about resources with it
   */
  private void checkComplete(Kind kind, String prefix, List<String> names) {
    if (aclsRefused.isPresent()) {
      gap(
          kind,
          prefix + "*",
          "only the ACLs tell whether the list is complete, and reading them needs Describe on the cluster");
    } else if (acls.isPresent()) {
      HiddenTopics.find(tools, acls.get(), prefix, names)
          .ifPresent(
              hidden ->
                  gap(
                      kind,
                      prefix + "*",
                      "the list may be incomplete, because this user lacks Describe on topic "
                          + hidden));
    }
  }

  private void readTopics(boolean withApplicationMarkers) {
    SortedMap<String, TopicLayout> found = new TreeMap<>();
    if (!file.owns().prefixes(Kind.TOPICS).isEmpty()) {
      file.owns()
          .prefixes(Kind.TOPICS)
          .forEach(prefix -> checkComplete(Kind.TOPICS, prefix, List.of()));
      take(await(tools.topics().listing()), name -> file.owns().covers(Kind.TOPICS, name), found);
    }
    Set<String> named = new TreeSet<>(file.topics().keySet());
    named.addAll(file.owns().names(Kind.TOPICS));
    if (withApplicationMarkers) {
      named.addAll(
          found.keySet().stream()
              .filter(name -> !named.contains(name))
              .flatMap(name -> StreamsTopics.markersByEnding(name).stream())
              .filter(name -> name.length() <= TopicNames.MAX_LENGTH)
              .filter(name -> !file.owns().covers(Kind.TOPICS, name))
              .toList());
    }
    if (!named.isEmpty()) {
      take(await(tools.topicChecks().lookUp(named)), name -> true, found);
    }
    Map<TopicPartition, List<Integer>> adding = new HashMap<>();
    if (!found.isEmpty()) {
      // Without this right, a topic whose partitions are all being moved shows too many replicas.
      Answers.tolerateRefusal(
          () -> adding.putAll(await(tools.partitions().addingReplicas())), reason -> {});
    }
    List<String> names = List.copyOf(found.keySet());
    for (int from = 0; from < names.size(); from += TOPICS_PER_REQUEST) {
      List<String> part = names.subList(from, Math.min(names.size(), from + TOPICS_PER_REQUEST));
      await(tools.topics().settings(part))
          .forEach(it -> addTopic(found.get(it.topic()), it, adding));
    }
  }

  private void take(
      TopicListing listing, Predicate<String> wanted, Map<String, TopicLayout> found) {
    listing
        .topics()
        .forEach(
            (name, topic) -> {
              if (wanted.test(name) && !topic.internal() && !ManagedElsewhere.isBrokerTopic(name)) {
                found.put(name, topic);
              }
            });
    new TreeMap<>(listing.errors())
        .forEach(
            (name, error) -> {
              if (wanted.test(name) && error != ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
                gap(Kind.TOPICS, name, reason(error, "Describe"));
              }
            });
  }

  private static String reason(ErrorCode error, String operation) {
    return error == ErrorCode.TOPIC_AUTHORIZATION_FAILED
        ? "this user lacks " + operation + " on the topic"
        : "the broker answers " + error;
  }

  private void addTopic(
      TopicLayout layout, TopicSettings answer, Map<TopicPartition, List<Integer>> adding) {
    if (answer.error() != ErrorCode.NONE) {
      gap(Kind.TOPICS, answer.topic(), reason(answer.error(), "DescribeConfigs"));
      return;
    }
    int replicas =
        layout.partitions().stream()
            .mapToInt(
                it -> it.replicas().size() - adding.getOrDefault(it.partition(), List.of()).size())
            .min()
            .orElse(0);
    topics.put(
        layout.name(),
        new ClusterState.Topic(
            layout.id(),
            layout.partitions().size(),
            replicas,
            values(answer.settings(), StateReader::isOwn),
            values(answer.settings(), setting -> true)));
  }

  private static boolean isOwn(Setting setting) {
    return setting.source() == Setting.Source.OWN;
  }

  /** Secret settings have no value, and are left out. */
  private static SortedMap<String, String> values(
      Map<String, DescribedSetting> settings, Predicate<Setting> wanted) {
    SortedMap<String, String> values = new TreeMap<>();
    settings.forEach(
        (name, described) -> {
          if (wanted.test(described.setting())) {
            described.setting().value().ifPresent(value -> values.put(name, value));
          }
        });
    return values;
  }

  private void readGroups() {
    Set<String> names = new TreeSet<>(file.groups().keySet());
    names.addAll(file.owns().names(Kind.GROUPS));
    List<String> prefixes = file.owns().prefixes(Kind.GROUPS);
    if (!prefixes.isEmpty()) {
      Answers.catchRefusal(
          () ->
              await(tools.settings().configuredGroups()).stream()
                  .filter(name -> file.owns().covers(Kind.GROUPS, name))
                  .forEach(names::add),
          refusal ->
              prefixes.forEach(prefix -> gap(Kind.GROUPS, Optional.of(prefix + "*"), refusal)));
    }
    for (String name : names) {
      Answers.tolerateRefusal(
          () ->
              groups.put(
                  name,
                  values(
                      await(tools.describeSettings(ConfigResource.group(name))),
                      StateReader::isOwn)),
          reason -> gap(Kind.GROUPS, name, reason));
    }
  }

  private void readUsers() {
    users.putAll(await(tools.users().list()));
    users.values().removeIf(Map::isEmpty);
  }

  private void readSchemas() {
    Optional<Registry> found = registry.get();
    if (found.isEmpty()) {
      if (!file.schemas().isEmpty() || !file.registry().values().isEmpty() || hasSchemasTopic()) {
        gaps.add(
            new Gap(
                Kind.SCHEMAS,
                Optional.empty(),
                "the broker names no schema registry that this machine can reach; give its URL with --registry"));
      }
      return;
    }
    for (String prefix : file.owns().prefixes(Kind.SCHEMAS)) {
      // The rights for a subject are those of the topic before its last dash.
      int dash = prefix.lastIndexOf('-');
      checkComplete(
          Kind.SCHEMAS, prefix, dash > 0 ? List.of(prefix.substring(0, dash)) : List.of());
    }
    SubjectReader reader = new SubjectReader(found.get(), file);
    registrySettings.putAll(reader.settings(Optional.empty()));
    for (String name : reader.names()) {
      Answers.tolerateRefusal(
          () -> subjects.put(name, reader.subject(name)),
          reason -> gap(Kind.SCHEMAS, name, reason));
    }
  }

  /** Also true if this user may not know. */
  private boolean hasSchemasTopic() {
    String topic = ManagedElsewhere.SCHEMAS_TOPIC;
    return await(tools.topicChecks().lookUp(List.of(topic))).errors().get(topic)
        != ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
  }
}
