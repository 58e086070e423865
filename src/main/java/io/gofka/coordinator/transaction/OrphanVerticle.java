package io.gofka.coordinator.transaction;

import static io.gofka.platform.config.BrokerGroupKeys.TRANSACTION_PARTITION_VERIFICATION_ENABLE;

import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.ShellCommand;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.ClaimTransactions;
import io.gofka.log.message.ClaimTransactions.Claim;
import io.gofka.log.message.ClaimTransactions.Mode;
import io.gofka.log.message.FindDoubtfulTransactions;
import io.gofka.log.message.FindDoubtfulTransactions.Found;
import io.gofka.log.message.FindDoubtfulTransactions.Unended;
import io.gofka.log.message.FindDoubtfulTransactions.Writer;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.EffectiveConfigs;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.image.TopicWriters;
import io.gofka.platform.bus.BrokerBus;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.record.EndTxnMarker;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.slf4j.Logger;

/**
 * Ends the orphaned transactions in the partitions that this broker leads: those for which no
 * coordinator will write a marker, because its log or the partition's has lost its end. Runs on a
 * control loop. If a step fails, a later round begins again.
 *
 * <ol>
 *   <li>All coordinators are asked. A transaction has an owner from before its first record until
 *       its marker is committed, so one that has none and is still open afterwards is an orphan.
 *   <li>The coordinators promise that they won't commit it, and fence its producer if necessary.
 *   <li>It gets a marker with the next epoch, which the partition refuses if the producer has
 *       written there with that epoch meanwhile. The marker commits if a coordinator remembers that
 *       decision, and aborts otherwise.
 * </ol>
 *
 * <p>A coordinator that has lost its end also gives out epochs that partitions refuse as outdated.
 * The second step takes it past them.
 *
 * <p>In promoted topics, it also ends the transactions that only this follower knows.
 */
public final class OrphanVerticle extends BusVerticle {
  private static final Logger LOG = Loggers.of(OrphanVerticle.class);
  private static final int ROUND_MS = 2_000;

  private final BrokerBus brokers;
  private final LogShards shards;
  private final EffectiveConfigs configs;
  private final Clock clock;
  private final Suspects suspects = new Suspects();
  private final Suspects followedSuspects = new Suspects();
  private final Set<Writer> ahead = new LinkedHashSet<>();

  /** The transactions that have held up a marker since the last round. */
  private final Set<Writer> blocking = new HashSet<>();

  private boolean busy;

  public OrphanVerticle(Bus bus, int brokerId, LogShards shards, BrokerConfig config, Clock clock) {
    super(bus);
    this.brokers = new BrokerBus(bus, brokerId);
    this.shards = shards;
    this.configs = new EffectiveConfigs(config, brokerId);
    this.clock = clock;
  }

  @Override
  public Future<?> start() {
    every(ROUND_MS, this::maybeBeginRound);
    return Future.succeededFuture();
  }

  private void maybeBeginRound() {
    if (!busy) {
      busy = true;
      blocking.clear();
      bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage())
          .compose(this::round)
          .onFailure(cause -> LOG.debug("The search for orphaned transactions has failed", cause))
          .onComplete(done -> busy = false);
    }
  }

  private Future<?> round(ClusterImage image) {
    if (image.topic(TopicImage.TRANSACTION_STATE).isEmpty()) {
      return roundWithoutCoordinators(image);
    }
    return look(image)
        .map(open -> suspects.onLook(open, blocking, clock.nowMs()))
        .compose(due -> orphansAmong(due, image))
        .compose(orphans -> end(orphans, image))
        .compose(ended -> catchUp(image));
  }

  /**
   * A promotion misses a transaction of the source that only a follower knows. When that follower
   * leads, the cluster may never have had a coordinator.
   *
   * <p>An inherited transaction is due at the second look, so the image is newer than the election.
   * That image would show a coordinator that owns the transaction.
   */
  private Future<?> roundWithoutCoordinators(ClusterImage image) {
    if (image.mirrors().topics().isEmpty()) {
      return Future.succeededFuture();
    }
    return look(image)
        .map(open -> suspects.onLook(open, Set.of(), clock.nowMs()))
        .compose(
            due ->
                Future.join(
                    due.stream()
                        .filter(each -> each.inherited() && isInPromotedTopic(each, image))
                        .map(orphan -> end(orphan, Claim.NONE))
                        .toList()));
  }

  private static boolean isInPromotedTopic(Unended transaction, ClusterImage image) {
    return TopicWriters.of(image, transaction.writer().partition().topicId())
        == TopicWriters.CLIENTS_AFTER_PROMOTION;
  }

  private Future<List<Unended>> look(ClusterImage image) {
    List<Future<Found>> answers =
        IntStream.range(0, shards.count())
            .mapToObj(LogAddresses.LOG_DOUBTFUL_TRANSACTIONS::at)
            .map(shard -> bus.request(shard, new FindDoubtfulTransactions()))
            .toList();
    return Future.all(answers)
        .map(
            done -> {
              answers.stream()
                  .flatMap(answer -> answer.result().ahead().stream())
                  .takeWhile(writer -> ahead.size() < ClaimTransactions.MAX_WRITERS)
                  .forEach(ahead::add);
              answers.forEach(answer -> blocking.addAll(answer.result().blocking()));
              endFollowed(
                  answers.stream().flatMap(one -> one.result().followed().stream()).toList(),
                  image);
              return answers.stream().flatMap(one -> one.result().unended().stream()).toList();
            });
  }

  /**
   * A promotion misses a transaction whose records the leader has given up and forgotten. A
   * follower that still knows the transaction would hold back its compaction and its readers for
   * ever.
   */
  private void endFollowed(List<Unended> open, ClusterImage image) {
    for (Unended due : followedSuspects.onLook(open, Set.of(), clock.nowMs())) {
      followedSuspects.postpone(due, clock.nowMs());
      TopicIdPartition partition = due.writer().partition();
      var write = new WriteTransactionMarkers(List.of(due.abortIfUnknownToTheLeader()));
      image
          .topic(partition.topicId())
          .map(topic -> topic.partitions().get(partition.partition()))
          .filter(PartitionImage::hasLeader)
          .ifPresent(
              state ->
                  brokers
                      .request(
                          state.leader(), TransactionAddresses.TRANSACTION_WRITE_MARKERS, write)
                      .onFailure(cause -> LOG.debug("{} stays open", name(due), cause)));
    }
  }

  private Future<List<Unended>> orphansAmong(List<Unended> due, ClusterImage image) {
    return ask(due.stream().map(Unended::writer).toList(), Mode.ASK, image)
        .compose(
            claims -> {
              List<Unended> unowned = new ArrayList<>();
              for (int i = 0; i < due.size(); i++) {
                if (claims.get(i) == Claim.OWNED) {
                  suspects.postpone(due.get(i), clock.nowMs());
                } else if (claims.get(i) != Claim.UNSURE) {
                  unowned.add(due.get(i));
                }
              }
              return unowned.isEmpty()
                  ? Future.succeededFuture(unowned)
                  : look(image)
                      .map(Set::copyOf)
                      .map(open -> unowned.stream().filter(open::contains).toList());
            });
  }

  /**
   * Without verification, records may come before their coordinator knows of them. Then only the
   * marker of a later transaction proves that a transaction is an orphan.
   */
  private Future<?> end(List<Unended> unowned, ClusterImage image) {
    boolean verifies = configs.broker(image).get(TRANSACTION_PARTITION_VERIFICATION_ENABLE);
    List<Unended> orphans = new ArrayList<>();
    for (Unended each : unowned) {
      if (verifies || blocking.contains(each.writer())) {
        orphans.add(each);
      } else {
        report(each);
      }
    }
    return ask(orphans.stream().map(Unended::writer).toList(), Mode.FENCE, image)
        .compose(
            claims ->
                Future.join(
                    IntStream.range(0, orphans.size())
                        .mapToObj(i -> end(orphans.get(i), claims.get(i)))
                        .toList()));
  }

  private void report(Unended orphan) {
    suspects.postpone(orphan, clock.nowMs());
    LOG.warn(
        "{} holds back read_committed consumers, and no coordinator knows it. It isn't aborted,"
            + " because transaction.partition.verification.enable is false. To abort it: {}",
        name(orphan),
        ShellCommand.of(
            "gofka transactions end --producer-id %s", orphan.writer().producer().producerId()));
  }

  private Future<?> end(Unended orphan, Claim claim) {
    return switch (claim) {
      case NONE -> mark(orphan, EndTxnMarker.Type.ABORT, "aborted: no coordinator knows it");
      case COMMITTED ->
          mark(orphan, EndTxnMarker.Type.COMMIT, "committed again: its marker was lost");
      case UNSURE, OWNED -> Future.succeededFuture();
    };
  }

  private Future<?> mark(Unended orphan, EndTxnMarker.Type type, String what) {
    Writer writer = orphan.writer();
    PartitionMarker marker =
        new PartitionMarker(
            writer.partition(),
            writer.producer().producerId(),
            (short) (writer.producer().epoch() + 1),
            MarkerEpoch.NEXT,
            Math.max(0, orphan.coordinatorEpoch()), // With -1, it would pass for a restored marker.
            type);
    return bus.request(
            TransactionAddresses.TRANSACTION_WRITE_MARKERS,
            new WriteTransactionMarkers(List.of(marker.inLeaderEpoch(writer.leaderEpoch()))))
        .onSuccess(
            written -> {
              if (written.get(0).error() == ErrorCode.NONE) {
                LOG.warn(
                    "{} is {}. A log has lost its end, by a power failure or an unclean election",
                    name(orphan),
                    what);
              }
            });
  }

  private static String name(Unended orphan) {
    return "The transaction of %s at offset %s of %s"
        .formatted(orphan.writer().producer(), orphan.firstOffset(), orphan.writer().partition());
  }

  /** Usually these producers have been fenced, and their coordinators have nothing to do. */
  private Future<?> catchUp(ClusterImage image) {
    List<Writer> outdated = ahead.stream().map(OrphanVerticle::withEarlierEpoch).toList();
    ahead.clear();
    return ask(outdated, Mode.FENCE, image);
  }

  private static Writer withEarlierEpoch(Writer writer) {
    ProducerIdAndEpoch known = writer.producer();
    var earlier = new ProducerIdAndEpoch(known.producerId(), (short) (known.epoch() - 1));
    return new Writer(writer.partition(), writer.leaderEpoch(), earlier);
  }

  /** Fails unless every coordinator answers. */
  private Future<List<Claim>> ask(List<Writer> writers, Mode mode, ClusterImage image) {
    if (writers.isEmpty()) {
      return Future.succeededFuture(List.of());
    }
    List<PartitionImage> state =
        image.topic(TopicImage.TRANSACTION_STATE).orElseThrow().partitions();
    Map<Integer, List<Integer>> byLeader = new TreeMap<>();
    for (int index = 0; index < state.size(); index++) {
      byLeader.computeIfAbsent(state.get(index).leader(), leader -> new ArrayList<>()).add(index);
    }
    if (byLeader.containsKey(PartitionImage.NO_LEADER)) {
      return Future.failedFuture("a partition of " + TopicImage.TRANSACTION_STATE + " is offline");
    }
    List<Future<List<Claim>>> answers = new ArrayList<>();
    byLeader.forEach(
        (leader, led) -> {
          var question = new ClaimTransactions(led, writers, mode);
          answers.add(brokers.request(leader, TransactionAddresses.TRANSACTION_CLAIM, question));
        });
    return Future.all(answers)
        .map(done -> answers.stream().map(Future::result).toList())
        .map(all -> ClaimTransactions.together(all, writers.size()));
  }
}
