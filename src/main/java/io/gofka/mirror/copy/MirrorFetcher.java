package io.gofka.mirror.copy;

import io.gofka.broker.api.BrokerContext;
import io.gofka.common.TopicIdPartition;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.protocol.message.DescribeMirrorsResponse.AbortedMirrorTransaction;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Fetches and appends the partitions of one mirror that this broker leads. It owns the timer.
 * {@link MirroredPartition} decides each step, and {@link SourceSteps} or {@link LocalSteps}
 * carries it out. Confined to its event loop.
 */
public final class MirrorFetcher {
  public static final int TICK_MS = 50;

  /** Nothing is fetched while unfinished appends hold more bytes than this. */
  private static final long MAX_APPENDING_BYTES = 32 * 1024 * 1024;

  private record Led(int leaderEpoch, MirroredPartition rules) {}

  private final String name;
  private final BrokerContext broker;
  private final Loop loop;
  private final SourceSteps atSource;
  private final LocalSteps here;
  private long timer;
  private Map<TopicIdPartition, Led> led = Map.of();

  /** Not null while a partition is led. */
  private MirrorImage mirror;

  private boolean isScheduled;

  /**
   * @param source is closed with the fetcher; another address or login needs another fetcher
   */
  public MirrorFetcher(String name, BrokerContext broker, Loop loop, SourceLogs source) {
    this.name = name;
    this.broker = broker;
    this.loop = loop;
    this.atSource = new SourceSteps(source, loop, this::schedule);
    this.here = new LocalSteps(broker, loop, this::schedule);
    this.timer = loop.after(TICK_MS, this::tick);
  }

  private void tick() {
    timer = loop.after(TICK_MS, this::tick);
    proceed(true);
  }

  /** Follows the leaderships, states and settings of the mirror's topics. */
  public void onImage(ClusterImage image) {
    mirror = image.mirrors().mirror(name).orElse(null);
    Map<TopicIdPartition, Led> next = new HashMap<>();
    for (MirroredTopicImage mirrored : image.mirrors().topicsOf(name)) {
      // The records of a restore come from its command; only their end is left to the leaders.
      if (mirror.isRestore() ? mirrored.state() == State.ENDING : mirrored.isReadOnly()) {
        image.topic(mirrored.topicId()).ifPresent(topic -> follow(image, topic, mirrored, next));
      }
    }
    here.abortedByTopic.keySet().retainAll(image.mirrors().topics().keySet());
    replace(next);
    schedule();
  }

  private void follow(
      ClusterImage image,
      TopicImage topic,
      MirroredTopicImage mirrored,
      Map<TopicIdPartition, Led> next) {
    TopicConfig config =
        TopicConfig.of(broker.config().get(), image.overrides(ConfigResource.topic(topic.name())));
    long accountedUntilMs = loop.nowMs() - (loop.timestampMs() - mirrored.accountedUntilMs());
    int minIsr = config.get(TopicConfigs.MIN_INSYNC_REPLICAS);
    for (int index = 0; index < topic.partitions().size(); index++) {
      PartitionImage partition = topic.partitions().get(index);
      if (partition.leader() != broker.brokerId() || mirrored.endedPartitions().contains(index)) {
        continue;
      }
      Led one = led.get(topic.partition(index));
      if (one == null || one.leaderEpoch != partition.leaderEpoch()) {
        one =
            new Led(
                partition.leaderEpoch(), new MirroredPartition(index, mirrored.sourceTopicId()));
      }
      one.rules.onTopic(mirrored.state(), config.compacts());
      one.rules.onDeleteRetention(config.get(TopicConfigs.DELETE_RETENTION_MS), accountedUntilMs);
      one.rules.onPaused(partition.isr().size() < Math.min(minIsr, partition.replicas().size()));
      next.put(topic.partition(index), one);
    }
  }

  /** A partition that is given up must not be named in another fetch. */
  private void replace(Map<TopicIdPartition, Led> next) {
    led.forEach(
        (id, before) -> {
          if (!before.equals(next.get(id))) {
            before.rules.onTopic(State.STOPPED, false);
          }
        });
    led = next;
  }

  /** Proceeds once everything that happens in this turn of the event loop is known. */
  private void schedule() {
    if (!isScheduled) {
      isScheduled = true;
      loop.soon(
          () -> {
            isScheduled = false;
            proceed(false);
          });
    }
  }

  private void proceed(boolean isTick) {
    if (led.isEmpty()) {
      return;
    }
    long nowMs = loop.nowMs();
    List<PendingStep> steps = new ArrayList<>();
    led.forEach(
        (id, one) ->
            one.rules
                .next(nowMs)
                .ifPresent(
                    step ->
                        steps.add(new PendingStep(id, one.leaderEpoch, one.rules, step, loop))));
    here.carryOut(steps, mirror);
    atSource.carryOut(steps, mirror);
    if (led.values().stream().mapToLong(one -> one.rules.appendingBytes()).sum()
        <= MAX_APPENDING_BYTES) {
      atSource.maybeFetch(mirror, isTick);
    }
  }

  /** Of the partitions that this broker leads and that have not ended. */
  public Map<TopicIdPartition, CopyLag> lags() {
    Map<TopicIdPartition, CopyLag> lags = new TreeMap<>();
    led.forEach((id, one) -> lags.put(id, one.rules.lag()));
    return lags;
  }

  /** The source's transactions that this fetcher has aborted to promote a topic. */
  public List<AbortedMirrorTransaction> aborted(UUID topicId) {
    return List.copyOf(here.abortedByTopic.getOrDefault(topicId, List.of()));
  }

  /** Appends that are in flight may still be written. */
  public Future<Void> close() {
    loop.cancel(timer);
    replace(Map.of());
    return atSource.close();
  }
}
