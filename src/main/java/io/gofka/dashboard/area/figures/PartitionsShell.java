package io.gofka.dashboard.area.figures;

import io.gofka.broker.network.NetworkAddresses.NodeParts;
import io.gofka.common.Clock;
import io.gofka.common.TopicIdPartition;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.Section;
import io.gofka.dashboard.report.ReportedPartition;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.MeasurePartitions;
import io.gofka.log.message.MeasurePartitions.Measured;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Measures the partitions that this broker leads: the more there are, the more seldom. Neither this
 * event loop nor those of the log shards are held for longer than a few milliseconds.
 */
final class PartitionsShell implements ReportSource<Map<String, Map<Integer, ReportedPartition>>> {

  /** Time from one measurement to the next, for each partition. */
  private static final double PAUSE_MS = 0.25;

  private static final long MAX_PAUSE_MS = 5_000;

  private final Vertx vertx;
  private final Bus bus;
  private final Cluster cluster;
  private final NodePartsShell parts;
  private PartitionFigures figures = new PartitionFigures();

  PartitionsShell(Vertx vertx, Bus bus, Cluster cluster, NodePartsShell parts) {
    this.vertx = vertx;
    this.bus = bus;
    this.cluster = cluster;
    this.parts = parts;
  }

  @Override
  public Section<Map<String, Map<Integer, ReportedPartition>>> section() {
    return ReportedPartition.SECTION;
  }

  @Override
  public long everyMs() {
    return (long) Math.max(FAST_MS, Math.min(MAX_PAUSE_MS, figures.count() * PAUSE_MS));
  }

  @Override
  public Future<Map<String, Map<Integer, ReportedPartition>>> read(JsonObject interest) {
    PartitionFigures current = figures;
    return parts.get().compose(known -> measure(known, current)).map(measured -> current.section());
  }

  private Future<Void> measure(NodeParts known, PartitionFigures current) {
    if (known.shards() == 0) {
      return Future.succeededFuture();
    }
    ClusterImage image = cluster.image();
    int brokerId = image.numericId(cluster.selfNodeId()).orElse(-1);
    current.beginRound();
    return step(
        new LedPartitions(image, brokerId, new LogShards(known.shards()), current), current);
  }

  private Future<Void> step(LedPartitions led, PartitionFigures current) {
    if (current != figures) { // Nobody looks any more.
      return Future.succeededFuture();
    }
    if (!led.hasNext()) {
      current.endRound();
      return Future.succeededFuture();
    }
    List<Future<?>> asked = new ArrayList<>();
    led.next(MeasurePartitions.MAX)
        .forEach((shard, partitions) -> asked.add(ask(shard, partitions, current)));
    Promise<Void> nextTurn = Promise.promise();
    Future.join(asked).onComplete(all -> vertx.runOnContext(turn -> nextTurn.complete()));
    return nextTurn.future().compose(turn -> step(led, current));
  }

  private Future<?> ask(int shard, List<TopicIdPartition> partitions, PartitionFigures current) {
    return bus.request(
            LogAddresses.LOG_MEASURE_PARTITIONS.at(shard), new MeasurePartitions(partitions))
        .onSuccess(answers -> accept(partitions, answers, current));
  }

  /** The answers are in the order of the question, without those that the broker doesn't lead. */
  private static void accept(
      List<TopicIdPartition> asked, List<Measured> answers, PartitionFigures current) {
    long nowMs = Clock.SYSTEM.nowMs();
    Iterator<Measured> next = answers.iterator();
    Measured answer = next.hasNext() ? next.next() : null;
    for (TopicIdPartition partition : asked) {
      if (answer != null && answer.partition().equals(partition)) {
        current.measured(answer, nowMs);
        answer = next.hasNext() ? next.next() : null;
      } else {
        current.notLed(partition.topic(), partition.partition());
      }
    }
  }

  @Override
  public void rest() {
    figures = new PartitionFigures();
  }
}
