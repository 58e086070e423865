package io.gofka.tools.admin;

import io.gofka.client.admin.AdminCalls;
import io.gofka.client.admin.AdminParts;
import io.gofka.client.admin.TopicCreation;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.Cluster;
import io.gofka.client.value.TopicToCreate;
import io.gofka.protocol.message.CreatePartitionsRequest;
import io.gofka.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.gofka.protocol.message.MetadataRequest;
import io.gofka.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.smallrye.mutiny.Uni;
import java.util.Collection;
import java.util.List;

/** What to ask before topics are changed. No method changes anything. */
public final class TopicChecks {
  private final Cluster cluster;
  private final TopicCreation creation;

  TopicChecks(AdminParts parts) {
    this.cluster = parts.calls().cluster();
    this.creation = parts.creation();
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
    return cluster.loop().uni(() -> creation.validate(wanted));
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
