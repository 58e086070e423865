package io.gofka.tools.balance;

import io.gofka.client.ConfigResource;
import io.gofka.client.Setting;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.TopicPartition;
import io.gofka.tools.admin.ClusterDescription;
import io.gofka.tools.admin.ClusterDescription.Broker;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.balance.ClusterLoad.Member;
import io.gofka.tools.balance.ClusterLoad.Participation;
import io.gofka.tools.balance.ClusterLoad.Placement;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state of a cluster that a plan starts from.
 *
 * @param brokers by id, also fenced ones
 * @param moving partitions that are being reassigned
 * @param cordoned brokers that take no new replicas
 * @param topics those whose replication factor the goal changes, by name
 */
public record Survey(
    SortedMap<Integer, Broker> brokers,
    List<PartitionLayout> partitions,
    Destinations destinations,
    Set<TopicPartition> moving,
    Set<Integer> cordoned,
    Map<String, TopicFacts> topics) {
  /**
   * What limits the replication factor of a topic.
   *
   * @param minIsr 1 if nobody has chosen a value, because the default follows the replicas
   */
  public record TopicFacts(boolean internal, int minIsr) {}

  /** Reads what a plan for this goal needs. Fails if the goal names a topic that doesn't exist. */
  public static Uni<Survey> of(Tools tools, Goal goal) {
    return tools
        .nodes()
        .describeWithAnyController()
        .chain(
            cluster ->
                Uni.combine()
                    .all()
                    .unis(
                        tools.partitions().list(),
                        Destinations.read(tools),
                        tools.partitions().moving(),
                        tools.partitions().cordonedBrokers(),
                        facts(tools, goal))
                    .with(
                        (partitions, destinations, moving, cordoned, topics) ->
                            new Survey(
                                brokers(cluster),
                                partitions,
                                destinations,
                                moving,
                                cordoned,
                                topics)));
  }

  private static Uni<Map<String, TopicFacts>> facts(Tools tools, Goal goal) {
    if (goal instanceof Goal.Replicas wanted) {
      return Multi.createFrom()
          .iterable(wanted.topics())
          .onItem()
          .transformToUniAndConcatenate(name -> facts(tools, name).map(it -> Map.entry(name, it)))
          .collect()
          .asMap(Map.Entry::getKey, Map.Entry::getValue);
    }
    return goal instanceof Goal.PreferredLeaders wanted && wanted.topic().isPresent()
        ? tools.admin().topic(wanted.topic().get()).replaceWith(Map.of())
        : Uni.createFrom().item(Map.of());
  }

  private static Uni<TopicFacts> facts(Tools tools, String name) {
    return tools
        .admin()
        .topic(name)
        .chain(
            topic ->
                tools
                    .admin()
                    .settings(ConfigResource.topic(name))
                    .map(all -> new TopicFacts(topic.internal(), minIsr(all))));
  }

  private static int minIsr(Map<String, Setting> settings) {
    return Optional.ofNullable(settings.get("min.insync.replicas"))
        .filter(setting -> setting.source() != Setting.Source.DEFAULT)
        .flatMap(Setting::value)
        .map(Integer::parseInt)
        .orElse(1);
  }

  static SortedMap<Integer, Broker> brokers(ClusterDescription cluster) {
    SortedMap<Integer, Broker> brokers = new TreeMap<>();
    cluster.nodes().forEach(node -> node.broker().ifPresent(it -> brokers.put(node.id(), it)));
    return brokers;
  }

  /** Brokers and partitions for a planner; the partitions keep their order. */
  ClusterLoad load(Set<Integer> drained) {
    Map<TopicPartition, Long> sizes = destinations.disks().partitionSizes();
    return new ClusterLoad(
        brokers.entrySet().stream()
            .map(each -> member(each.getKey(), each.getValue(), drained))
            .toList(),
        partitions.stream()
            .map(
                state ->
                    new Placement(
                        state.partition(),
                        state.replicas(),
                        sizes.getOrDefault(state.partition(), 0L),
                        moving.contains(state.partition()) || !state.hasLeader()))
            .toList());
  }

  private Member member(int id, Broker broker, Set<Integer> drained) {
    Participation running = cordoned.contains(id) ? Participation.CORDONED : Participation.BALANCED;
    Participation state = broker.fenced() ? Participation.FENCED : running;
    return new Member(id, broker.rack(), drained.contains(id) ? Participation.DRAINED : state);
  }
}
