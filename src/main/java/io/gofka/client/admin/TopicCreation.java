package io.gofka.client.admin;

import io.gofka.client.ConfigResource;
import io.gofka.client.Setting;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.value.TopicToCreate;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.CreatePartitionsRequest;
import io.gofka.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.gofka.protocol.message.CreatePartitionsResponse;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.gofka.protocol.message.CreateTopicsResponse;
import io.vertx.core.CompositeFuture;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.slf4j.Logger;

/**
 * Creates topics and partitions that aren't there. Each method may run several times at once, here
 * and in other programs: who is late finds what the first one has created.
 */
public final class TopicCreation {
  private static final Logger LOG = Loggers.of(TopicCreation.class);

  /** Since this version, brokers know what their default is. */
  private static final int WITH_DEFAULTS = 4;

  private static final short DEFAULT = -1;

  /** Number of brokers that are asked for what all should know. */
  private static final int MAX_ASKED = 3;

  /** Somebody else was faster, or an earlier attempt that seemed to have failed. */
  private static final Set<ErrorCode> THERE_NOW =
      Set.of(ErrorCode.TOPIC_ALREADY_EXISTS, ErrorCode.REQUEST_TIMED_OUT);

  private final AdminCalls calls;
  private final ResourceSettings settings;

  TopicCreation(AdminCalls calls, ResourceSettings settings) {
    this.calls = calls;
    this.settings = settings;
  }

  // ---- Topics

  Future<Void> ensure(TopicToCreate wanted) {
    return calls
        .existing(wanted.name())
        .compose(
            layout ->
                layout.isPresent()
                    ? Future.succeededFuture(true)
                    : create(wanted, THERE_NOW, false).map(created -> !created))
        .compose(
            wasThere ->
                new TopicAgreement(calls).onUse(wanted.name(), 0, 1).map(usable -> wasThere))
        .compose(wasThere -> wasThere ? logDifferences(wanted) : Future.succeededFuture());
  }

  /** Creates a topic without describing it. Returns false if the topic exists already. */
  public Future<Boolean> create(TopicToCreate wanted) {
    return create(wanted, Set.of(ErrorCode.TOPIC_ALREADY_EXISTS), false);
  }

  /** Fails as {@link #create} would, and changes nothing. */
  public Future<Void> validate(TopicToCreate wanted) {
    return create(wanted, Set.of(ErrorCode.TOPIC_ALREADY_EXISTS), true).mapEmpty();
  }

  /** Returns true for a new topic, and false after a tolerated error. */
  private Future<Boolean> create(
      TopicToCreate wanted, Set<ErrorCode> tolerated, boolean validateOnly) {
    return send(wanted, tolerated, validateOnly)
        .recover(
            cause ->
                cause instanceof ClientException failure
                        && failure.kind() == Kind.UNSUPPORTED
                        && needsDefaults(wanted)
                    ? withBrokerDefaults(wanted)
                        .compose(complete -> send(complete, tolerated, validateOnly))
                    : Future.failedFuture(cause));
  }

  private static boolean needsDefaults(TopicToCreate wanted) {
    return wanted.partitions().isEmpty() || wanted.replicas().isEmpty();
  }

  private Future<Boolean> send(
      TopicToCreate wanted, Set<ErrorCode> tolerated, boolean validateOnly) {
    return calls.repeat(
        ApiKey.CREATE_TOPICS,
        () ->
            calls
                .cluster()
                .askController(
                    new Call<>(
                        ApiKey.CREATE_TOPICS,
                        version -> request(wanted, version).validateOnly(validateOnly),
                        CreateTopicsResponse.class,
                        calls.timeoutMs()))
                .map(
                    response -> {
                      var answer = AdminCalls.single(response.topics());
                      if (tolerated.contains(ErrorCode.of(answer.errorCode()))) {
                        return false;
                      }
                      AdminCalls.check(
                          answer.errorCode(),
                          "topic " + wanted.name() + " can't be created",
                          answer.errorMessage());
                      return true;
                    }));
  }

  private CreateTopicsRequest request(TopicToCreate wanted, int version) {
    if (needsDefaults(wanted) && version < WITH_DEFAULTS) {
      throw new ClientException(
          Kind.UNSUPPORTED, "the numbers of partitions and replicas must be given");
    }
    CreatableTopic topic =
        new CreatableTopic()
            .name(wanted.name())
            .numPartitions(wanted.partitions().orElse(DEFAULT))
            .replicationFactor((short) wanted.replicas().orElse(DEFAULT));
    wanted
        .settings()
        .forEach(
            (name, value) ->
                topic.configs().add(new CreatableTopicConfig().name(name).value(value)));
    return new CreateTopicsRequest().topics(List.of(topic)).timeoutMs(calls.timeoutMs());
  }

  /** Asks several brokers, because a broker may just have stopped. */
  private Future<TopicToCreate> withBrokerDefaults(TopicToCreate wanted) {
    return calls
        .brokers()
        .compose(
            brokers ->
                Future.any(
                    brokers.stream()
                        .limit(MAX_ASKED)
                        .map(broker -> settings.describe(ConfigResource.broker(broker.nodeId())))
                        .toList()))
        .recover(cause -> Future.failedFuture(withRemedy(wanted, cause)))
        .map(
            answers ->
                new TopicToCreate(
                    wanted.name(),
                    wanted.partitions().orElse(number(answers, "num.partitions")),
                    OptionalInt.of(
                        wanted.replicas().orElse(number(answers, "default.replication.factor"))),
                    wanted.settings()));
  }

  private static Throwable withRemedy(TopicToCreate wanted, Throwable cause) {
    return cause instanceof ApiException refused
            && refused.errorCode() == ErrorCode.CLUSTER_AUTHORIZATION_FAILED
        ? new ApiException(
            refused.errorCode(),
            "topic "
                + wanted.name()
                + " can't be created: Kafka before 2.4 needs the numbers of partitions and replicas."
                + " Give both, because reading the brokers' defaults needs DescribeConfigs on the cluster")
        : cause;
  }

  private static int number(CompositeFuture answers, String setting) {
    return IntStream.range(0, answers.size())
        .filter(answers::succeeded)
        .mapToObj(answers::<Map<String, Setting>>resultAt)
        .findFirst()
        .flatMap(all -> Optional.ofNullable(all.get(setting)))
        .flatMap(Setting::value)
        .map(Integer::valueOf)
        .orElse(1);
  }

  private Future<Void> logDifferences(TopicToCreate wanted) {
    Future<Map<String, Setting>> actual =
        wanted.settings().isEmpty()
            ? Future.succeededFuture(Map.of())
            : settings
                .describe(ConfigResource.topic(wanted.name()))
                .otherwise(Map.of()); // Not everybody may see them.
    return Future.all(calls.cluster().topic(wanted.name()), actual)
        .map(
            both -> {
              List<String> differences =
                  TopicDifferences.between(wanted, both.resultAt(0), both.resultAt(1));
              if (!differences.isEmpty()) {
                LOG.warn(
                    "Topic {} was there already, and stays as it is: {}",
                    wanted.name(),
                    String.join(", ", differences));
              }
              return null;
            });
  }

  // ---- Partitions

  Future<Void> ensurePartitions(String topic, int partitions) {
    return calls
        .topic(topic)
        .compose(
            layout ->
                layout.partitions().size() >= partitions
                    ? Future.succeededFuture(0)
                    : add(topic, partitions).map(layout.partitions().size()))
        .compose(firstNew -> new TopicAgreement(calls).onUse(topic, firstNew, partitions))
        .compose(usable -> calls.cluster().refresh(topic))
        .mapEmpty();
  }

  private Future<Void> add(String topic, int partitions) {
    CreatePartitionsRequest request =
        new CreatePartitionsRequest()
            .topics(
                List.of(
                    new CreatePartitionsTopic().name(topic).count(partitions).assignments(null)))
            .timeoutMs(calls.timeoutMs());
    return calls.repeat(
        ApiKey.CREATE_PARTITIONS,
        () ->
            calls
                .cluster()
                .askController(Call.of(request, calls.timeoutMs()))
                .compose(response -> onAdded(topic, partitions, response)));
  }

  /**
   * The error for a topic that has so many partitions already is the same as for a wrong number.
   */
  private Future<Void> onAdded(String topic, int partitions, CreatePartitionsResponse response) {
    var answer = AdminCalls.single(response.results());
    ErrorCode error = ErrorCode.of(answer.errorCode());
    if (error == ErrorCode.REQUEST_TIMED_OUT) {
      return Future.succeededFuture();
    }
    if (error == ErrorCode.INVALID_PARTITIONS) {
      return calls
          .cluster()
          .refresh(topic)
          .map(
              layout -> {
                if (layout.partitions().size() < partitions) {
                  check(topic, answer.errorCode(), answer.errorMessage());
                }
                return null;
              });
    }
    check(topic, answer.errorCode(), answer.errorMessage());
    return Future.succeededFuture();
  }

  private static void check(String topic, short errorCode, String message) {
    AdminCalls.check(errorCode, "topic " + topic + " can't get more partitions", message);
  }
}
