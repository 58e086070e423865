package io.gofka.tools.doctor.connection;

import io.gofka.client.ConfigResource;
import io.gofka.client.GofkaException;
import io.gofka.client.Setting;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.Failures;
import io.gofka.client.connection.Fault;
import io.gofka.client.connection.Login;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.Counts;
import io.gofka.common.ErrorCode;
import io.gofka.common.ShellCommand;
import io.gofka.common.SimilarName;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.HeartbeatRequest;
import io.gofka.protocol.message.MetadataRequest;
import io.gofka.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.gofka.protocol.message.MetadataResponse;
import io.gofka.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.gofka.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.Check;
import io.gofka.tools.doctor.Finding;
import io.gofka.tools.doctor.Finding.Status;
import io.gofka.tools.doctor.connection.Intent.Operation;
import io.smallrye.mutiny.TimeoutException;
import io.smallrye.mutiny.Uni;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that a client can use a topic and a group. Creates no topic, and joins no group. */
final class RightsCheck {
  private static final String OFFSETS_TOPIC = "__consumer_offsets";
  private static final String OFFSETS_REPLICAS = "offsets.topic.replication.factor";
  private static final int METADATA_WITH_OPERATIONS = 8;
  private static final int NOT_TOLD = Integer.MIN_VALUE;

  private final Tools tools;
  private final Route.Node node;
  private final Intent intent;
  private final Optional<String> user;

  RightsCheck(Tools tools, Route.Node node, Intent intent, Optional<Login> login) {
    this.tools = tools;
    this.node = node;
    this.intent = intent;
    this.user =
        login
            .filter(it -> !it.isBearer() && !it.isToken() && !it.isKerberos() && !it.isAwsIam())
            .map(Login::user);
  }

  Finding ofTopic(String name) {
    try {
      MetadataResponseTopic topic = describe(name);
      ErrorCode error = ErrorCode.of(topic.errorCode());
      return switch (error) {
        case NONE -> judge(topic);
        case TOPIC_AUTHORIZATION_FAILED ->
            notAllowed(name, "The user has no right on topic " + name + ".", wanted(), true);
        case UNKNOWN_TOPIC_OR_PARTITION, INVALID_TOPIC_EXCEPTION -> unknown(name);
        default -> Finding.notChecked(Check.TOPIC, "The broker answers with " + error + ".");
      };
    } catch (GofkaException | TimeoutException failure) {
      return unanswered(Check.TOPIC, failure);
    }
  }

  private MetadataResponseTopic describe(String name) {
    var call =
        new Call<>(ApiKey.METADATA, version -> request(name, version), MetadataResponse.class);
    return await(tools.askOnce(call)).topics().get(0);
  }

  private static MetadataRequest request(String name, int version) {
    if (version < AddressCheck.METADATA_WITHOUT_CREATION) {
      throw new ClientException(Kind.UNSUPPORTED, "this broker would create a missing topic");
    }
    return new MetadataRequest()
        .topics(List.of(new MetadataRequestTopic().name(name)))
        .allowAutoTopicCreation(false)
        .includeTopicAuthorizedOperations(version >= METADATA_WITH_OPERATIONS);
  }

  private Finding judge(MetadataResponseTopic topic) {
    String name = topic.name();
    int allowed = topic.topicAuthorizedOperations();
    List<Operation> lacking =
        Stream.of(Operation.values())
            .filter(it -> allowed != NOT_TOLD && !it.isIn(allowed))
            .toList();
    List<Operation> needed = lacking.stream().filter(intent::needs).toList();
    if (!needed.isEmpty() || lacking.size() == Operation.values().length) {
      List<Operation> named = needed.isEmpty() ? lacking : needed;
      return notAllowed(name, lacks(named, name), named, false);
    }
    List<PartitionLayout> offline =
        TopicLayout.of(topic).partitions().stream().filter(it -> !it.hasLeader()).toList();
    if (!offline.isEmpty()) {
      return Finding.failure(
          Check.TOPIC,
          Cause.NO_LEADER,
          "The user may use topic %s, but %s.".formatted(name, Fault.noLeader(offline).message()),
          "If these brokers run, check that each has a listener with the name of this listener.");
    }
    if (allowed == NOT_TOLD) {
      return Finding.notChecked(
          Check.TOPIC, "Topic " + name + " exists, but this broker doesn't tell a user's rights.");
    }
    if (!lacking.isEmpty() && Stream.of(Operation.values()).noneMatch(intent::needs)) {
      return notAllowed(name, lacks(lacking, name), lacking, false).withStatus(Status.WARNING);
    }
    List<Operation> granted = Stream.of(Operation.values()).filter(it -> it.isIn(allowed)).toList();
    return Finding.ok(Check.TOPIC, "The user has %s on topic %s.".formatted(words(granted), name));
  }

  private List<Operation> wanted() {
    List<Operation> needed = Stream.of(Operation.values()).filter(intent::needs).toList();
    return needed.isEmpty() ? List.of(Operation.values()) : needed;
  }

  private static String lacks(List<Operation> operations, String topic) {
    return "The user lacks %s on topic %s.".formatted(words(operations), topic);
  }

  private static String words(List<Operation> operations) {
    return operations.stream().map(it -> it.word).collect(Collectors.joining(" and "));
  }

  /**
   * @param isHidden whether the user also lacks Describe
   */
  private Finding notAllowed(
      String topic, String text, List<Operation> operations, boolean isHidden) {
    String commands =
        operations.stream()
            .map(it -> allowing(it, topic).inQuotes())
            .collect(Collectors.joining(" or "));
    Set<Acl.Operation> lacking = EnumSet.noneOf(Acl.Operation.class);
    operations.forEach(it -> lacking.add(it.inAcl));
    if (isHidden) {
      lacking.add(Acl.Operation.DESCRIBE);
    }
    Denials denials = Denials.among(acls(), user, Acl.Type.TOPIC, topic, lacking);
    return Finding.failure(
        Check.TOPIC,
        Cause.TOPIC_NOT_ALLOWED,
        denials.text(text),
        denials.remedy("An administrator can run " + commands + "."));
  }

  private ShellCommand allowing(Operation operation, String topic) {
    ShellCommand command =
        ShellCommand.of(
            "gofka acls allow %s %s --topic %s", user.orElse("USER"), operation.role, topic);
    return operation == Operation.READ
        ? command.followedBy("--group %s", intent.group().orElse("GROUP"))
        : command;
  }

  /** Empty if the user can't read them. */
  private Optional<List<Acl>> acls() {
    try {
      return Optional.of(await(tools.acls().list()));
    } catch (GofkaException | TimeoutException unreadable) {
      return Optional.empty();
    }
  }

  private Finding unknown(String name) {
    Set<String> names = await(tools.topics().listing()).topics().keySet();
    return Finding.failure(
        Check.TOPIC,
        Cause.UNKNOWN_TOPIC,
        "There is no topic " + name + ".",
        SimilarName.among(names, name).map(near -> "Did you mean " + near + "? ").orElse("")
            + "'gofka topics create' creates a topic.");
  }

  /**
   * Every broker checks Read on a group before it looks for the member that sends a heartbeat.
   * Asking for the group's coordinator would create the offsets topic.
   */
  Finding ofGroup(String group) {
    try {
      var heartbeat =
          new HeartbeatRequest().groupId(group).generationId(-1).memberId("gofka-doctor");
      ErrorCode error = ErrorCode.of(await(tools.askOnce(Call.of(heartbeat))).errorCode());
      if (error == ErrorCode.GROUP_AUTHORIZATION_FAILED) {
        Denials denials =
            Denials.among(acls(), user, Acl.Type.GROUP, group, Set.of(Acl.Operation.READ));
        String advice =
            "An administrator can run %s."
                .formatted(
                    ShellCommand.of(
                            "gofka acls allow %s read --group %s", user.orElse("USER"), group)
                        .inQuotes());
        return Finding.failure(
            Check.GROUP,
            Cause.GROUP_NOT_ALLOWED,
            denials.text("The user lacks Read on group " + group + "."),
            denials.remedy(advice) + " Or use a group.id that the user may read.");
      }
      return offsetsTopicObstacle()
          .orElse(Finding.ok(Check.GROUP, "The user has Read on group " + group + "."));
    } catch (GofkaException | TimeoutException failure) {
      return unanswered(Check.GROUP, failure);
    }
  }

  /** Apache Kafka creates the offsets topic only with all its replicas; Gofka adds them later. */
  private Optional<Finding> offsetsTopicObstacle() {
    if (node.isGofka()
        || describe(OFFSETS_TOPIC).errorCode() != ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code()) {
      return Optional.empty();
    }
    List<MetadataResponseBroker> brokers = node.metadata().brokers();
    Uni<Map<String, Setting>> settings =
        tools
            .admin()
            .settings(ConfigResource.broker(brokers.get(0).nodeId()))
            .onFailure(GofkaException.AccessDenied.class)
            .recoverWithItem(Map.of());
    return Optional.ofNullable(await(settings).get(OFFSETS_REPLICAS))
        .flatMap(Setting::value)
        .filter(replicas -> Integer.parseInt(replicas) > brokers.size())
        .map(
            replicas ->
                Finding.failure(
                    Check.GROUP,
                    Cause.OFFSETS_TOPIC_IMPOSSIBLE,
                    "No group gets a coordinator: %s needs %s replicas, and the cluster has %s."
                        .formatted(OFFSETS_TOPIC, replicas, Counts.of(brokers.size(), "broker")),
                    "Start more brokers, or lower " + OFFSETS_REPLICAS + " on the brokers."));
  }

  private static Finding unanswered(Check check, Throwable failure) {
    return Finding.notChecked(check, "The question has failed: " + Failures.reason(failure) + ".");
  }

  private <T> T await(Uni<T> answer) {
    return answer.await().atMost(tools.patience().multipliedBy(2));
  }
}
