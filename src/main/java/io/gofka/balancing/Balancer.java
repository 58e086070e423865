package io.gofka.balancing;

import io.gofka.balancing.BatchReview.Ending;
import io.gofka.balancing.ClusterWatch.Hold;
import io.gofka.balancing.ClusterWatch.Urgency;
import io.gofka.balancing.NextBatch.Batch;
import io.gofka.common.Counts;
import io.gofka.common.PartitionId;
import io.gofka.metadata.image.BalancingImage;
import io.gofka.metadata.image.BalancingImage.Move;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.BalancingKeys;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.BalanceStepCommand;
import io.gofka.protocol.message.BalanceStepCommand.EndedMove;
import io.gofka.protocol.message.BalanceStepCommand.PinnedPartition;
import io.gofka.protocol.message.BalanceStepCommand.StartedMove;
import io.gofka.tools.balance.BalancePlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The decisions of self-balancing, for as long as one broker acts. In each round it reviews the
 * running batch of moves. Without a batch, it starts the next batch if the cluster is calm.
 *
 * <p>Pure, confined to one thread at a time; times are monotonic.
 */
public final class Balancer {
  /** A batch that takes longer is reported with a warning. */
  private static final long SLOW_BATCH_MS = 3_600_000;

  /** What the caller has to do. */
  public sealed interface Action {}

  /** Nothing, until the next round. */
  public record Wait() implements Action {}

  /** Read the disks and the retention of the brokers, and repeat the round with them. */
  public record ReadDisks() implements Action {}

  /** Send a command to the controller, and call {@link #onFailed} if that fails. */
  public record Send(BalanceStepCommand step) implements Action {}

  private final int brokerId;
  private final ClusterWatch watch;
  private final Pins pins = new Pins();
  private long nextCheckMs;

  /** While moves wait, the disks are read only to find full ones. */
  private long nextLookMs;

  private long batchBeganMs;
  private boolean isFreeingDisk;

  /** The lasting condition of the last event, so that it isn't reported again. */
  private String told = "";

  public Balancer(int brokerId, long nowMs) {
    this.brokerId = brokerId;
    this.watch = new ClusterWatch(nowMs);
    this.nextCheckMs = nowMs;
    this.nextLookMs = nowMs;
    this.batchBeganMs = nowMs;
  }

  /**
   * @param config this broker's settings under the image
   * @param readings present only after {@link ReadDisks}
   */
  public Action onRound(
      ClusterImage image, BrokerConfig config, Optional<Readings> readings, long nowMs) {
    return new Round(image, BalancerSettings.of(config), readings, nowMs).decide();
  }

  /** The last step was refused, or its outcome is unknown. */
  public void onFailed() {
    told = "";
  }

  /** One decision, and the step that it builds. */
  private final class Round {
    private final ClusterImage image;
    private final BalancerSettings settings;
    private final Optional<Readings> readings;
    private final long nowMs;
    private final BalancingImage stored;
    private final BalanceStepCommand step = new BalanceStepCommand();
    private final Set<Integer> balanced = new TreeSet<>();
    private final Set<PartitionId> pinned = new TreeSet<>();

    Round(ClusterImage image, BalancerSettings settings, Optional<Readings> readings, long nowMs) {
      this.image = image;
      this.settings = settings;
      this.readings = readings;
      this.nowMs = nowMs;
      this.stored = BalancingImage.in(image);
    }

    Action decide() {
      readings.ifPresent(it -> watch.onFullDisks(it.disks().fullerThan(settings.diskPercent())));
      watch.onImage(image, stored, nowMs);
      Set<PartitionId> movedByOthers = watch.takeMovedByOthers();
      if (settings.enabled()) {
        balanced.addAll(stored.balancedBrokers());
        balanced.removeIf(id -> !image.brokers().containsKey(id) || watch.cordoned().contains(id));
        pinned.addAll(pins.update(image, stored.pinned(), movedByOthers));
      }
      Optional<Hold> hold = watch.hold(settings, nowMs);
      // Only moves that copy delay the next batch. A move that waits for a leader or for an old
      // replica may wait forever, and can't be cancelled: its new replica may be needed.
      List<Move> unfinished = stored.runningIn(image);
      boolean isCopying = unfinished.stream().anyMatch(this::isCopying);
      boolean hasLeftovers =
          unfinished.size() < stored.moves().size()
              || (unfinished.isEmpty() && !stored.throttles().isEmpty());
      if (!isCopying && hasLeftovers) {
        return finishBatch();
      }
      boolean waits = hold.isPresent() && !isCopying;
      if (readings.isPresent()) {
        nextLookMs = nowMs + settings.checkIntervalMs();
        nextCheckMs = waits ? nextCheckMs : nextLookMs;
      } else if (waits ? settings.enabled() && nowMs >= nextLookMs : nowMs >= nextCheckMs) {
        return new ReadDisks();
      }
      List<Ending> endings = endingsOf(unfinished, hold);
      if (!endings.isEmpty()) {
        stop(endings);
      } else if (isCopying) {
        maybeWarnOfSlowBatch();
      } else if (hold.isPresent()) {
        tellOf(hold.get());
      } else {
        readings.ifPresent(this::plan);
      }
      boolean changes =
          !step.event().isEmpty()
              || !balanced.equals(stored.balancedBrokers())
              || !pinned.equals(stored.pinned())
              || (isCopying && stored.bytesPerSecond() != settings.bytesPerSecond());
      return changes ? send() : new Wait();
    }

    private boolean isCopying(Move move) {
      PartitionImage state = BalancingImage.stateOf(move.partition(), image).orElseThrow();
      return state.hasLeader()
          && move.added().stream().anyMatch(id -> !state.isr().contains(id) && image.isActive(id));
    }

    /** With this step, the controller elects the new preferred leaders and lifts the throttle. */
    private Action finishBatch() {
      long pauseMs = Math.min(settings.deleteDelayMs(), SLOW_BATCH_MS) + settings.checkIntervalMs();
      nextCheckMs = nowMs + (isFreeingDisk ? pauseMs : 0);
      return send();
    }

    private List<Ending> endingsOf(List<Move> moves, Optional<Hold> hold) {
      var review =
          new BatchReview(
              image,
              settings,
              hold,
              watch.dead(settings, nowMs),
              watch.cordoned(),
              readings.map(Readings::disks));
      return moves.stream().flatMap(move -> review.endingOf(move).stream()).toList();
    }

    private void stop(List<Ending> endings) {
      endings.forEach(this::end);
      tell(
          "Self-balancing stops %s, because %s."
              .formatted(
                  Counts.of(endings.size(), "move"),
                  Wording.some(endings.stream().map(Ending::reason).distinct().toList())));
    }

    private void maybeWarnOfSlowBatch() {
      if (nowMs - batchBeganMs >= SLOW_BATCH_MS) {
        tellOnce(
            "The moves of self-balancing have taken more than %s. If they don't catch up with the producers, raise %s."
                .formatted(Wording.duration(SLOW_BATCH_MS), BalancingKeys.THROTTLE.name()),
            true);
      }
    }

    private void end(Ending ending) {
      step.endings()
          .add(
              new EndedMove()
                  .topicId(ending.move().partition().topicId())
                  .partition(ending.move().partition().partition())
                  .partitionEpoch(ending.state().partitionEpoch())
                  .replicas(ending.replicas()));
    }

    private void tellOf(Hold hold) {
      if (settings.enabled() && !watch.withFullDisks().isEmpty()) {
        tellOnce(
            "Self-balancing waits, because %s. A disk of %s is more than %s%% full."
                .formatted(
                    hold.reason(), Wording.brokers(watch.withFullDisks()), settings.diskPercent()),
            true);
      } else if (hold.urgency() == Urgency.ROUTINE) {
        told = "";
      } else {
        boolean warning = hold.urgency() == Urgency.WARNING;
        tellOnce("Self-balancing waits, because " + hold.reason() + ".", warning);
      }
    }

    private void plan(Readings read) {
      Set<Integer> dead = watch.dead(settings, nowMs);
      NextBatch next = new NextBatch(image, settings, read, dead, watch.cordoned());
      Set<Integer> newBrokers = new TreeSet<>(next.targets());
      newBrokers.removeAll(balanced);
      Optional<Batch> batch = next.choose(newBrokers, pinned);
      List<Integer> silent =
          image.brokers().keySet().stream()
              .filter(id -> image.isActive(id) && !read.disks().brokers().containsKey(id))
              .toList();
      // A broker stays new while it is kept from a topic, so that it gets its share later.
      SortedMap<Integer, String> objections =
          batch.isPresent() ? new TreeMap<>() : next.objections();
      boolean keepsANewBroker = newBrokers.removeAll(objections.keySet());
      if (batch.isPresent()) {
        start(batch.get());
      } else if (!silent.isEmpty()) {
        tellOnce("Self-balancing gets no disk usage from " + Wording.brokers(silent) + ".", true);
      } else if (!newBrokers.isEmpty() && !watch.hasLaggingReplicas()) {
        balanced.addAll(newBrokers);
        tell("Self-balancing has nothing more to move to " + Wording.brokers(newBrokers) + ".");
      } else {
        List<String> obstacles = new ArrayList<>(next.obstacles());
        if (!objections.isEmpty() && (keepsANewBroker || !obstacles.isEmpty())) {
          obstacles.add(
              "Self-balancing leaves moves out: " + objections.get(objections.firstKey()) + ".");
        }
        tellOnce(String.join(" ", obstacles), true);
      }
    }

    private void start(Batch batch) {
      for (BalancePlan.Move move : batch.moves()) {
        TopicImage topic = image.topicsByName().get(move.partition().topic());
        int index = move.partition().partition();
        step.starts()
            .add(
                new StartedMove()
                    .topicId(topic.id())
                    .partition(index)
                    .partitionEpoch(topic.partitions().get(index).partitionEpoch())
                    .replicas(move.to()));
      }
      if (batch.rule() == NextBatch.Rule.REPLACE) {
        balanced.removeAll(watch.dead(settings, nowMs)); // They count as new if they return.
      }
      isFreeingDisk = batch.rule() == NextBatch.Rule.FREE_DISK;
      batchBeganMs = nowMs;
      tell(NextBatch.describe(batch));
    }

    private void tell(String event) {
      told = "";
      step.event(event);
    }

    private void tellOnce(String condition, boolean warning) {
      if (!condition.equals(told)) {
        told = condition;
        step.event(condition).warning(warning);
      }
    }

    private Send send() {
      for (PartitionId pin : pinned) {
        step.pinned().add(new PinnedPartition().topicId(pin.topicId()).partition(pin.partition()));
      }
      return new Send(
          step.brokerId(brokerId)
              .previousStep(stored.step())
              .conditions(BalancingImage.conditionsOf(image))
              .bytesPerSecond(settings.bytesPerSecond())
              .balancedBrokers(List.copyOf(balanced)));
    }
  }
}
