package io.gofka.simulation;

import static io.gofka.simulation.MirrorWorkload.MIRROR;

import io.gofka.common.Clock;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.mirror.MirrorLinks;
import io.gofka.mirror.api.MirrorAddresses;
import io.gofka.mirror.copy.SourceLogs;
import io.gofka.mirror.plan.GroupView;
import io.gofka.mirror.plan.Listing;
import io.gofka.mirror.plan.PlannedPromotion.Ends;
import io.gofka.mirror.plan.SourceView;
import io.gofka.mirror.plan.Step;
import io.gofka.platform.security.acl.Acl;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.DescribeMirrorsRequest;
import io.gofka.protocol.message.DescribeMirrorsResponse;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.simulation.MirrorWorkload.Situation;
import io.gofka.tools.admin.MirrorParts;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** The network between one broker's mirror and both clusters, in one life of the broker. */
final class SimulatedMirrorLinks implements MirrorLinks, MirrorLinks.Connector {
  private final MirrorWorkload workload;
  private final SimulatedBroker broker;

  SimulatedMirrorLinks(MirrorWorkload workload, SimulatedBroker broker) {
    this.workload = workload;
    this.broker = broker;
  }

  @Override
  public MirrorLinks connect(MirrorImage mirror) {
    return this;
  }

  @Override
  public Future<String> sourceId(AlterMirrorRequest request) {
    return openSourceLogs().clusterId();
  }

  @Override
  public SourceLogs openSourceLogs() {
    return new SimulatedSourceLogs(workload, broker);
  }

  @Override
  public Uni<Listing<SourceView>> readSource(
      MirrorImage mirror, ClusterImage image, boolean stable) {
    if (manages(broker) && workload.brokers().stream().filter(this::manages).count() > 1) {
      workload.count(Situation.TWO_MANAGERS);
    }
    return listing(workload.source().ask(broker, workload.source()::view));
  }

  @Override
  public Uni<Ends> sourceEnds(MirrorImage mirror, List<TopicPartition> partitions, Clock clock) {
    long askedMs = clock.nowMs();
    workload.operator().onCheckBegun(broker);
    return listing(workload.source().ask(broker, workload.source()::ends))
        .map(offsets -> new Ends(offsets, askedMs, clock.nowMs()));
  }

  @Override
  public Uni<Listing<Map<String, GroupView>>> localGroups(MirrorImage mirror) {
    return listing(
        workload
            .groupOffsets(broker, broker.services().image())
            .map(offsets -> Map.of(MirrorSource.GROUP, new GroupView(0, Set.of(), offsets))));
  }

  @Override
  public Uni<Listing<Map<String, GroupView>>> localShareGroups(MirrorImage mirror) {
    return Uni.createFrom().item(Listing.of(Map.of()));
  }

  @Override
  public Uni<DescribedMirror> localProgress(String mirror) {
    var request = new DescribeMirrorsRequest().name(mirror);
    List<DescribeMirrorsResponse> answers = new ArrayList<>();
    List<Future<?>> asked = new ArrayList<>();
    for (SimulatedBroker other : workload.brokers()) {
      asked.add(
          workload
              .calls()
              .ask(
                  broker,
                  other,
                  () -> other.services().bus().request(MirrorAddresses.MIRROR_PROGRESS, request),
                  workload.sessionTimeoutMs() / 4)
              .onSuccess(answers::add));
    }
    return uni(
        Future.join(asked)
            .otherwiseEmpty()
            .map(all -> MirrorParts.merge(answers).stream().findFirst().orElseThrow()));
  }

  @Override
  public Uni<Void> createAcls(List<Acl> acls) {
    throw new Violation("ACLs are mirrored only on request", acls.toString());
  }

  @Override
  public Uni<Void> deleteAcls(List<Acl> acls) {
    throw new Violation("ACLs are mirrored only on request", acls.toString());
  }

  @Override
  public Uni<Void> commit(Step.CommitOffsets step) {
    return uni(send(step).mapEmpty());
  }

  @Override
  public Uni<Void> setStartOffsets(Step.SetStartOffsets step) {
    throw new Violation("the source has no share group", step.toString());
  }

  @Override
  public Uni<Void> setGroupSetting(Step.SetGroupSetting step) {
    throw new Violation("the source has no share group", step.toString());
  }

  @Override
  public Future<Void> close() {
    return Future.succeededFuture();
  }

  private static <T> Uni<T> uni(Future<T> asked) {
    return Uni.createFrom().emitter(answer -> asked.onComplete(answer::complete, answer::fail));
  }

  private static <T> Uni<Listing<T>> listing(Future<T> asked) {
    return uni(asked.map(Listing::of).otherwise(cause -> Listing.failed(cause.toString())));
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

  /** A commit may arrive long after its sender has given up. */
  private Future<?> send(Step.CommitOffsets step) {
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
