package io.gofka.simulation;

import static io.gofka.simulation.MirrorSource.GROUP;
import static io.gofka.simulation.MirrorWorkload.MIRROR;

import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.mirror.plan.GroupView;
import io.gofka.mirror.plan.Listing;
import io.gofka.mirror.plan.LocalView;
import io.gofka.mirror.plan.LocalView.Progress;
import io.gofka.mirror.plan.MirrorPlan;
import io.gofka.mirror.plan.SourceView;
import io.gofka.mirror.plan.Step;
import io.gofka.mirror.plan.TopicUpdates;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.UpdateMirrorCommand;
import io.gofka.simulation.MirrorWorkload.Report;
import io.gofka.simulation.MirrorWorkload.Situation;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Stands in for a mirror's manager in one life of a broker: reads both clusters in the manager's
 * order, and carries out real plans at the controller and the group coordinator.
 */
final class SimulatedManager {
  private static final long INTERVAL_MICROS = 300 * World.MILLIS;

  /** Both clusters as they were before the steps of a round. */
  record Views(MirrorImage mirror, Listing<SourceView> source, LocalView local, long timestampMs) {}

  private final MirrorWorkload workload;
  private final SimulatedBroker broker;

  SimulatedManager(MirrorWorkload workload, SimulatedBroker broker) {
    this.workload = workload;
    this.broker = broker;
  }

  private boolean manages(SimulatedBroker candidate) {
    ClusterImage image = candidate.services().image();
    return candidate.isUp()
        && image.mirrors().mirror(MIRROR).isPresent()
        && image.brokers().keySet().stream()
            .filter(image::isActive)
            .min(Integer::compare)
            .equals(image.numericId(candidate.name()).stream().boxed().findAny());
  }

  void start() {
    Future<?> done = Future.succeededFuture();
    if (manages(broker)) {
      if (workload.brokers().stream().anyMatch(other -> other != broker && manages(other))) {
        workload.count(Situation.TWO_MANAGERS);
      }
      done = round(broker.services().image());
    }
    done.onComplete(any -> broker.afterwards(INTERVAL_MICROS, this::start));
  }

  /**
   * @param image has the mirror, and is older than everything that was read from the source
   */
  Future<Views> round(ClusterImage image) {
    MirrorImage mirror = image.mirrors().mirror(MIRROR).orElseThrow();
    return listing(
            workload
                .groupOffsets(broker, image)
                .map(offsets -> Map.of(GROUP, new GroupView(0, Set.of(), offsets))))
        .compose(
            groups ->
                listing(workload.source().ask(broker, workload.source()::view))
                    .compose(
                        source -> {
                          long timestampMs = workload.mirrorMs();
                          return progress()
                              .map(
                                  all ->
                                      new Views(
                                          mirror,
                                          source,
                                          new LocalView(image, BrokerConfig.DEFAULTS, all, groups),
                                          timestampMs));
                        }))
        .compose(views -> carryOut(views).map(views));
  }

  static <T> Future<Listing<T>> listing(Future<T> asked) {
    return asked.map(Listing::of).otherwise(cause -> Listing.failed(cause.toString()));
  }

  /** Of several leaders of a partition, the one with the highest epoch counts. */
  private Future<Map<TopicIdPartition, Progress>> progress() {
    List<Future<List<Report>>> asked =
        workload.brokers().stream()
            .map(
                other ->
                    workload
                        .calls()
                        .ask(
                            broker,
                            other,
                            () -> Future.succeededFuture(workload.reports(other)),
                            workload.sessionTimeoutMs() / 4)
                        .otherwise(List.of()))
            .toList();
    return Future.all(asked)
        .map(
            all -> {
              Map<TopicIdPartition, Progress> progress = new HashMap<>();
              asked.stream()
                  .flatMap(each -> each.result().stream())
                  .sorted(Comparator.comparingInt(Report::epoch))
                  .forEach(report -> progress.put(report.id(), report.progress()));
              return progress;
            });
  }

  private Future<?> carryOut(Views views) {
    MirrorPlan plan;
    try {
      plan = MirrorPlan.of(views.mirror, views.source, views.local, views.timestampMs);
    } catch (RuntimeException bug) {
      throw new Violation("core doesn't throw", bug.toString(), bug);
    }
    broker.trace("manager: %s", plan);
    Future<?> done = Future.succeededFuture();
    for (UpdateMirrorCommand command : TopicUpdates.of(MIRROR, plan, views.timestampMs)) {
      done = done.transform(before -> workload.update(broker, command));
    }
    for (Step step : plan.steps()) {
      if (step instanceof Step.CommitOffsets commit) {
        done = done.transform(before -> commit(commit));
      }
    }
    return done.otherwiseEmpty();
  }

  /** A commit may stand in some buffer for long after its sender has given up. */
  private Future<?> commit(Step.CommitOffsets step) {
    List<CommitOffsets.Offset> offsets = new ArrayList<>();
    step.offsets()
        .forEach(
            (at, it) -> {
              var read =
                  step.replaced().getOrDefault(at.topicPartition(), new GroupView.Offset(-1, ""));
              var replaces = Optional.of(CommitOffsets.fingerprint(read.offset(), read.metadata()));
              offsets.add(
                  new CommitOffsets.Offset(
                      at.topicPartition(), at.topicId(), it.offset(), -1, it.metadata(), replaces));
              var there = workload.source().offsets().get(at.topicPartition());
              if (there != null
                  && there.metadata().equals(it.metadata())
                  && there.offset() > it.offset()) {
                workload.count(Situation.OFFSET_CAPPED);
              }
            });
    var request =
        new CommitOffsets(step.group(), -1, "", Optional.empty(), OptionalLong.empty(), offsets);
    SimulatedBroker coordinator = workload.coordinator();
    if (workload.holdsBack()) {
      workload.count(Situation.LATE_COMMIT);
      SimulatedProcess buffer = workload.dataClients().machine();
      buffer.afterMs(
          broker.world().between(1, 10 * workload.sessionTimeoutMs()),
          () ->
              workload.request(buffer, coordinator, GroupAddresses.GROUP_COMMIT_OFFSETS, request));
      return Future.succeededFuture();
    }
    return workload.request(broker, coordinator, GroupAddresses.GROUP_COMMIT_OFFSETS, request);
  }
}
