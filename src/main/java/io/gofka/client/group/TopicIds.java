package io.gofka.client.group;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.TopicLayout;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.protocol.message.MetadataRequest;
import io.gofka.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;

/**
 * The ids of a member's topics. An offset of a deleted topic must not be stored for a new topic of
 * the same name: its next owner would skip as many records. Zero is an id that isn't known.
 */
final class TopicIds {
  private final Cluster cluster;
  private final CoordinatorLink coordinator;
  private final Function<String, Optional<UUID>> assigned;

  /**
   * @param assigned the id under which the coordinator has assigned a topic, if it uses ids
   */
  TopicIds(
      Cluster cluster, CoordinatorLink coordinator, Function<String, Optional<UUID>> assigned) {
    this.cluster = cluster;
    this.coordinator = coordinator;
    this.assigned = assigned;
  }

  /** As the client knows them. */
  Future<Map<String, UUID>> known(Set<String> names) {
    Map<String, UUID> ids = new TreeMap<>();
    List<Future<?>> asked = new ArrayList<>();
    for (String name : names) {
      ids.put(name, Uuids.ZERO);
      asked.add(cluster.topic(name).map(TopicLayout::id).onSuccess(id -> ids.put(name, id)));
    }
    return Future.join(asked).otherwiseEmpty().map(ids);
  }

  /** As the coordinator's node knows them now, for a commit that can only name its topics. */
  Future<Map<String, UUID>> atCoordinator(Map<String, UUID> known) {
    if (known.values().stream().allMatch(Uuids.ZERO::equals)) {
      return Future.succeededFuture(known);
    }
    var request =
        new MetadataRequest()
            .allowAutoTopicCreation(false)
            .topics(
                known.keySet().stream()
                    .map(name -> new MetadataRequestTopic().name(name))
                    .toList());
    return coordinator
        .send(Call.of(request))
        .map(
            response -> {
              Map<String, UUID> ids = new TreeMap<>(known);
              for (var topic : response.topics()) {
                if (topic.errorCode() == ErrorCode.NONE.code()
                    && differ(ids.put(topic.name(), topic.topicId()), topic.topicId())) {
                  cluster
                      .refresh(topic.name())
                      .onFailure(unknown -> {}); // So the fetcher learns it.
                }
              }
              return ids;
            });
  }

  /** Asks for the topics of these partitions again. Never fails. */
  Future<Void> renew(Set<TopicPartition> partitions) {
    return Future.join(
            partitions.stream()
                .map(TopicPartition::topic)
                .distinct()
                .map(cluster::refreshNow)
                .toList())
        .otherwiseEmpty()
        .mapEmpty();
  }

  /** The topic that an offset belongs to. */
  UUID of(String topic, StartingPoint point) {
    return assigned.apply(topic).orElse(point.topicId());
  }

  /** Whether an offset belongs to another topic than the one that has its name now. */
  boolean isReplaced(String topic, StartingPoint point, UUID current) {
    return differ(point.topicId(), current) || differ(of(topic, point), current);
  }

  /** The same, as far as the client knows without asking. */
  boolean isReplaced(String topic, StartingPoint point) {
    Future<TopicLayout> known = cluster.topic(topic);
    return known.succeeded() && isReplaced(topic, point, known.result().id());
  }

  private static boolean differ(UUID one, UUID other) {
    return !one.equals(other) && !one.equals(Uuids.ZERO) && !other.equals(Uuids.ZERO);
  }
}
