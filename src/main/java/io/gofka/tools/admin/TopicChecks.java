package io.gofka.tools.admin;

import io.gofka.client.admin.AdminCalls;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.Cluster;
import io.gofka.client.value.TopicToCreate;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.CreatePartitionsRequest;
import io.gofka.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.gofka.protocol.message.MetadataRequest;
import io.gofka.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.smallrye.mutiny.Uni;
import java.util.Collection;
import java.util.List;

/** What to ask before topics are changed. No method changes anything. */
public final class TopicChecks {
  private static final short DEFAULT = -1;

  private final Cluster cluster;

  TopicChecks(AdminCalls calls) {
    this.cluster = calls.cluster();
  }

  /** Unlike the list of all topics, the answer tells a missing topic from a forbidden topic. */
  public Uni<TopicListing> lookUp(Collection<String> names) {
    var request =
        new MetadataRequest()
            .allowAutoTopicCreation(false)
            .topics(names.stream().map(name -> new MetadataRequestTopic().name(name)).toList());
    return cluster.loop().uni(() -> cluster.ask(Call.of(request)).map(TopicListing::of));
  }

  /** Fails if the cluster would refuse the topic. A topic that exists is no failure. */
  public Uni<Void> validateCreation(TopicToCreate wanted) {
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
    var request =
        new CreateTopicsRequest().topics(List.of(topic)).timeoutMs(timeoutMs()).validateOnly(true);
    return cluster
        .loop()
        .uni(
            () ->
                cluster
                    .askController(Call.of(request, timeoutMs()))
                    .map(
                        response -> {
                          var answer = AdminCalls.single(response.topics());
                          if (answer.errorCode() != ErrorCode.TOPIC_ALREADY_EXISTS.code()) {
                            String what = "topic " + wanted.name() + " can't be created";
                            AdminCalls.check(answer.errorCode(), what, answer.errorMessage());
                          }
                          return null;
                        }));
  }

  /** Fails if the cluster would refuse to raise the number of partitions to {@code count}. */
  public Uni<Void> validatePartitions(String topic, int count) {
    var request =
        new CreatePartitionsRequest()
            .topics(List.of(new CreatePartitionsTopic().name(topic).count(count).assignments(null)))
            .timeoutMs(timeoutMs())
            .validateOnly(true);
    return cluster
        .loop()
        .uni(
            () ->
                cluster
                    .askController(Call.of(request, timeoutMs()))
                    .map(
                        response -> {
                          var answer = AdminCalls.single(response.results());
                          String what = "topic " + topic + " can't get more partitions";
                          AdminCalls.check(answer.errorCode(), what, answer.errorMessage());
                          return null;
                        }));
  }

  private int timeoutMs() {
    return cluster.settings().requestTimeoutMs();
  }
}
