package io.gofka.tools.removal;

import io.gofka.client.ConfigResource;
import io.gofka.client.GofkaException;
import io.gofka.client.Setting;
import io.gofka.client.admin.TopicSettings;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.TopicPartition;
import io.gofka.tools.admin.ClusterDescription;
import io.gofka.tools.admin.ThrottleMarks;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.balance.Destinations;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The state of a cluster, as far as the removal of one node depends on it.
 *
 * @param logs bytes of each replica in a log directory, by broker
 * @param adding of each partition that is being moved, the replicas that are being added
 * @param cordons whether a broker is cordoned, for the brokers that answer
 * @param whyNoCordon present if the node's broker is open and can't be cordoned
 * @param ownCordon the cordon that is set for the node's broker, if that broker is open
 * @param topics by name
 */
public record RemovalSurvey(
    int nodeId,
    ClusterDescription cluster,
    List<PartitionLayout> partitions,
    Map<TopicPartition, Map<Integer, Long>> logs,
    Map<TopicPartition, List<Integer>> adding,
    Map<Integer, Boolean> cordons,
    Optional<String> whyNoCordon,
    Optional<String> ownCordon,
    Destinations destinations,
    Map<String, TopicFacts> topics) {
  static final String CORDON_KEY = "cordoned.log.dirs";
  static final Map<String, String> CORDON = Map.of(CORDON_KEY, "*");

  /**
   * @param minIsr 1 if the user may not read the topic's settings
   * @param throttled whether a run has left a throttle on a replica on the node
   */
  public record TopicFacts(int minIsr, boolean throttled) {}

  /**
   * The partitions are read after the nodes and the cordons. So a survey in which the broker is
   * unregistered or cordoned also has the partitions that the broker got before.
   */
  public static Uni<RemovalSurvey> of(Tools tools, int nodeId) {
    return tools
        .nodes()
        .describe()
        .chain(
            cluster ->
                tools.partitions().cordons().chain(cordons -> of(tools, nodeId, cluster, cordons)));
  }

  private static Uni<RemovalSurvey> of(
      Tools tools, int nodeId, ClusterDescription cluster, Map<Integer, Boolean> cordons) {
    Uni<Optional<String>> cordonCheck =
        cordons.getOrDefault(nodeId, true)
            ? Uni.createFrom().item(Optional.empty())
            : checkCordon(tools, ConfigResource.broker(nodeId));
    Uni<Optional<String>> ownCordon =
        cordons.getOrDefault(nodeId, true)
            ? Uni.createFrom().item(Optional.empty())
            : ownCordon(tools, nodeId);
    return Uni.combine()
        .all()
        .unis(tools.partitions().addingReplicas(), Destinations.read(tools), cordonCheck, ownCordon)
        .withUni(
            (adding, destinations, whyNoCordon, cordon) ->
                tools
                    .partitions()
                    .list()
                    .chain(
                        partitions ->
                            topics(tools, nodeId, partitions)
                                .map(
                                    topics ->
                                        new RemovalSurvey(
                                            nodeId,
                                            cluster,
                                            partitions,
                                            destinations.disks().replicaSizes(),
                                            adding,
                                            cordons,
                                            whyNoCordon,
                                            cordon,
                                            destinations,
                                            topics))));
  }

  private static Uni<Optional<String>> ownCordon(Tools tools, int nodeId) {
    return tools
        .admin()
        .settings(ConfigResource.broker(nodeId))
        .map(
            all ->
                Optional.ofNullable(all.get(CORDON_KEY))
                    .filter(setting -> setting.source() == Setting.Source.OWN)
                    .flatMap(Setting::value))
        .onFailure(GofkaException.Refused.class)
        .recoverWithItem(Optional.empty())
        .onFailure(GofkaException.AccessDenied.class)
        .recoverWithItem(Optional.empty());
  }

  /**
   * Kafka before 4.3 would store the setting and ignore it. A user who may only look gets a
   * preview, too; the run of such a user fails at its first step.
   */
  private static Uni<Optional<String>> checkCordon(Tools tools, ConfigResource broker) {
    return tools
        .admin()
        .settings(broker)
        .chain(
            settings ->
                settings.containsKey(CORDON_KEY)
                    ? tools
                        .settings()
                        .validate(broker, CORDON, List.of())
                        .replaceWith(Optional.<String>empty())
                    : Uni.createFrom().item(Optional.of("it has no setting " + CORDON_KEY)))
        .onFailure(GofkaException.Refused.class)
        .recoverWithItem(refused -> Optional.of(refused.getMessage()))
        .onFailure(GofkaException.AccessDenied.class)
        .recoverWithItem(Optional.empty());
  }

  private static Uni<Map<String, TopicFacts>> topics(
      Tools tools, int nodeId, List<PartitionLayout> partitions) {
    List<String> names = partitions.stream().map(it -> it.partition().topic()).distinct().toList();
    return names.isEmpty()
        ? Uni.createFrom().item(Map.of())
        : tools
            .topics()
            .settings(names)
            .map(
                all ->
                    all.stream()
                        .collect(Collectors.toMap(TopicSettings::topic, it -> facts(it, nodeId))));
  }

  private static TopicFacts facts(TopicSettings topic, int nodeId) {
    return new TopicFacts(
        Optional.ofNullable(topic.settings().get("min.insync.replicas"))
            .flatMap(described -> described.setting().value())
            .map(Integer::parseInt)
            .orElse(1),
        ThrottleMarks.names(topic, nodeId));
  }
}
