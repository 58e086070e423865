package io.gofka.metadata.decision;

import static io.gofka.platform.config.BrokerClusterKeys.AUTO_LEADER_REBALANCE_ENABLE;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.metadata.image.BalancingImage;
import io.gofka.metadata.image.BalancingImage.Event;
import io.gofka.metadata.image.BalancingImage.Move;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.BalanceStepCommand;
import io.gofka.protocol.message.BalanceStepCommand.EndedMove;
import io.gofka.protocol.message.BalanceStepCommand.StartedMove;
import io.gofka.protocol.message.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides one {@link io.gofka.metadata.command.Commands#BALANCE_STEP}. Reassignments, throttles and
 * the {@link BalancingImage} change in one entry of the log, and only if the metadata still is as
 * the sender has seen it. So a sender that is deposed or behind changes nothing, and a sender that
 * dies leaves nothing behind that its successor doesn't know.
 */
final class BalanceStep {
  private final TopicRules topicRules;
  private final boolean electsLeaders;
  private final ClusterImage image;
  private final BalanceStepCommand command;
  private final BalancingImage stored;
  private final List<Move> moves;
  private final List<MetadataRecord> records = new ArrayList<>();

  BalanceStep(ClusterConfig config, ClusterImage image, BalanceStepCommand command) {
    this.topicRules = new TopicRules(config);
    this.electsLeaders = config.under(image).get(AUTO_LEADER_REBALANCE_ENABLE);
    this.image = image;
    this.command = command;
    this.stored = BalancingImage.in(image);
    this.moves = new ArrayList<>(stored.runningIn(image));
  }

  Decision<Void> decide() {
    require(BalancingImage.acts(command.brokerId(), image), "another broker acts");
    require(command.previousStep() == stored.step(), "the last step is " + stored.step());
    stored.moves().forEach(this::maybeElect);
    command.endings().forEach(this::end);
    if (!command.starts().isEmpty()) {
      require(
          command.conditions().equals(BalancingImage.conditionsOf(image)),
          "brokers or settings have changed");
      require(
          moves.size() == stored.moves().size() && moves.size() == reassigning(),
          "other reassignments are under way");
      command.starts().forEach(this::start);
    }
    BalanceThrottles throttles = new BalanceThrottles(image);
    throttles.release(stored.throttles());
    store(throttles.apply(moves, command.bytesPerSecond()));
    throttles.changed().forEach(this::write);
    return new Decision<>(records, null);
  }

  private long reassigning() {
    return image.topicsByName().values().stream()
        .flatMap(topic -> topic.partitions().stream())
        .filter(PartitionImage::isReassigning)
        .count();
  }

  /** A completed move may have given its partition another preferred leader. */
  private void maybeElect(Move move) {
    if (electsLeaders && !move.to().get(0).equals(move.from().get(0))) {
      BalancingImage.stateOf(move.partition(), image)
          .filter(state -> state.replicas().equals(move.to()) && !state.isReassigning())
          .flatMap(
              state ->
                  change(move.partition(), state).with(PartitionChange.Election.PREFERRED).result())
          .ifPresent(elected -> add(move.partition(), elected));
    }
  }

  private void end(EndedMove ending) {
    PartitionId partition = new PartitionId(ending.topicId(), ending.partition());
    PartitionImage state = unchanged(partition, ending.partitionEpoch());
    require(moves.removeIf(move -> move.partition().equals(partition)), "a move has ended");
    require(
        state.hasLeader() && ending.replicas().containsAll(state.isr()),
        "a partition needs the replica");
    change(partition, state)
        .withReplicas(ending.replicas(), List.of(), List.of())
        .result()
        .ifPresent(ended -> add(partition, ended));
  }

  private void start(StartedMove start) {
    PartitionId partition = new PartitionId(start.topicId(), start.partition());
    PartitionImage state = unchanged(partition, start.partitionEpoch());
    // Unlike a client's target, this one may keep a second dead broker that is unregistered.
    ReassignmentDecisions.reassigned(state, change(partition, state), start.replicas())
        .ifPresent(started -> add(partition, started));
    boolean replacement =
        state.replicas().stream()
            .anyMatch(id -> !start.replicas().contains(id) && !image.isActive(id));
    moves.add(new Move(partition, state.replicas(), start.replicas(), replacement));
  }

  private PartitionImage unchanged(PartitionId partition, int partitionEpoch) {
    Optional<PartitionImage> state =
        BalancingImage.stateOf(partition, image)
            .filter(found -> found.partitionEpoch() == partitionEpoch);
    require(state.isPresent(), "a partition has changed");
    return state.get();
  }

  private TopicImage topic(PartitionId partition) {
    return image.topicsById().get(partition.topicId());
  }

  private PartitionChange change(PartitionId partition, PartitionImage state) {
    return new PartitionChange(state, topicRules.of(image, topic(partition).name()));
  }

  private void add(PartitionId partition, PartitionImage state) {
    records.add(ToRecord.partitionChange(partition.topicId(), partition.partition(), state));
  }

  private void store(List<BalancingImage.Throttle> throttles) {
    long step = stored.step() + 1;
    BalancingImage next =
        new BalancingImage(
            step,
            moves,
            command.bytesPerSecond(),
            throttles,
            Set.copyOf(command.balancedBrokers()),
            command.pinned().stream()
                .map(pin -> new PartitionId(pin.topicId(), pin.partition()))
                .collect(Collectors.toSet()),
            command.event().isEmpty()
                ? stored.event()
                : Optional.of(new Event(step, command.warning(), command.event())));
    write(ConfigResource.topic(BalancingImage.NAME), next.settings());
  }

  private void write(ConfigResource resource, Map<String, String> after) {
    Map<String, String> before = image.overrides(resource);
    Set<String> keys = new TreeSet<>(before.keySet());
    keys.addAll(after.keySet());
    for (String key : keys) {
      Optional<String> value = Optional.ofNullable(after.get(key));
      if (!value.equals(Optional.ofNullable(before.get(key)))) {
        records.add(ToRecord.config(resource, key, value));
      }
    }
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new ApiException(
          ErrorCode.INVALID_UPDATE_VERSION, "the decision is outdated: " + otherwise);
    }
  }
}
