package io.gofka.simulation;

import static io.gofka.simulation.MirrorWorkload.MIRROR;

import io.gofka.common.ApiException;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.command.MirrorAction;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.mirror.api.MirrorAddresses;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.PromotionStep;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.gofka.protocol.message.PromoteMirrorRequest;
import io.gofka.protocol.message.PromoteMirrorResponse;
import io.gofka.protocol.message.UpdateMirrorCommand;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredCompletion;
import io.gofka.simulation.MirrorWorkload.Situation;
import io.gofka.support.Requests;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Does what docs/mirror.md tells users to do: creates the mirror, looks after stopped and unsure
 * topics, and promotes, as planned or by force.
 */
final class MirrorOperator {
  private final MirrorWorkload workload;
  private final World world;
  private final MirrorSource source;
  private final DataAdmin admin;
  private final boolean forces;
  private final long createAtMicros;
  private final long promoteAtMicros;

  /** Topics that are to be deleted here, so that they are copied again. */
  private final Set<UUID> doomed = new HashSet<>();

  /** The topics that were ready for a planned promotion, and the source's changes until then. */
  private final Map<UUID, Long> planned = new HashMap<>();

  /** The source's changes when a broker's last check began. */
  private final Map<SimulatedBroker, Long> checked = new HashMap<>();

  private SimulatedBroker checker;
  private boolean isForcing;
  private boolean isPlanning;
  private long nextRequestMicros;

  MirrorOperator(MirrorWorkload workload, DataAdmin admin) {
    this.workload = workload;
    this.world = workload.cluster().world();
    this.source = workload.source();
    this.admin = admin;
    this.forces = world.chance(0.4);
    long phase = workload.cluster().mix().faultPhaseMicros();
    this.createAtMicros = world.between(phase / 10, phase / 4);
    this.promoteAtMicros = world.between(phase / 3, phase + phase / 4);
  }

  void start() {
    workload.repeat(200 * World.MILLIS, this::act);
  }

  /** Whether the copy is to catch up once the faults have ended, before any promotion. */
  boolean waitsForTheCopy() {
    return !isForcing && !isPlanning;
  }

  void beginPlannedPromotion() {
    isPlanning = true;
  }

  /** Whether the topic was promoted as planned, and the source has stayed quiet. */
  boolean isPlanned(UUID topicId) {
    return Long.valueOf(source.changes()).equals(planned.get(topicId));
  }

  private void act() {
    ClusterImage image = workload.agreed().image();
    var request = new AlterMirrorRequest().name(MIRROR);
    if (!image.overrides(ConfigResource.ALL_BROKERS).containsKey("gofka.durability")) {
      configure(ConfigResource.ALL_BROKERS, workload.defaults());
    } else if (image.mirrors().mirror(MIRROR).isEmpty()) {
      if (world.nowMicros() >= createAtMicros) {
        admin.command(
            Commands.ALTER_MIRROR,
            request
                .action(MirrorAction.CREATE.code())
                .source("source:9092")
                .sourceClusterId(MirrorSource.CLUSTER_ID));
      }
    } else if (!workload.isHealed() && world.chance(0.02)) {
      admin.command(
          Commands.ALTER_MIRROR,
          request
              .action(MirrorAction.SET.code())
              .throttleBytesPerSecond(world.between(200, 5_000)));
    } else {
      if (workload.copiesUnsynced()) {
        workload.mirrored().stream()
            .map(it -> ConfigResource.topic(image.topic(it.topicId()).orElseThrow().name()))
            .filter(it -> !image.overrides(it).containsKey("gofka.durability"))
            .forEach(it -> configure(it, Map.of("gofka.durability", "os")));
      }
      maybeBeginPromotion();
      List<UUID> ids =
          workload.mirrored().stream()
              .filter(it -> it.state() == State.COPYING || it.state() == State.STOPPED)
              .map(MirroredTopicImage::topicId)
              .toList();
      if (!isForcing) {
        workload.mirrored().forEach(this::lookAfter);
      } else if (!ids.isEmpty() && world.nowMicros() >= nextRequestMicros) {
        admin.command(Commands.UPDATE_MIRROR, update().endings(ids).force(true));
      }
      if (isPlanning && !ids.isEmpty() && world.nowMicros() >= nextRequestMicros) {
        // Each broker has to see for itself that the source is quiet.
        checker = checker == null || world.chance(0.1) ? workload.anyBroker() : checker;
        check(checker);
      }
    }
  }

  private void configure(ConfigResource resource, Map<String, String> settings) {
    var change =
        new AlterConfigsResource()
            .resourceType(resource.type().code())
            .resourceName(resource.name());
    settings.forEach(
        (name, value) -> change.configs().add(new AlterableConfig().name(name).value(value)));
    admin.command(
        Commands.INCREMENTAL_ALTER_CONFIGS,
        new IncrementalAlterConfigsRequest().resources(List.of(change)));
  }

  private UpdateMirrorCommand update() {
    return new UpdateMirrorCommand()
        .mirror(MIRROR)
        .mirrorVersion(workload.agreed().image().mirrors().mirror(MIRROR).orElseThrow().version());
  }

  private void maybeBeginPromotion() {
    List<MirroredTopicImage> topics = workload.mirrored();
    if (!waitsForTheCopy()
        || workload.isHealed()
        || world.nowMicros() < promoteAtMicros
        || topics.stream().filter(it -> !doomed.contains(it.topicId())).count() < 2) {
      return;
    }
    world.trace("=== promotion");
    isForcing = forces;
    isPlanning = !forces;
    if (!forces) {
      world.after(world.chance(0.5) ? 0 : world.about(World.SECONDS), source::becomeQuiet);
      return;
    }
    // A paused follower keeps mirrored appends from being committed.
    long delayMicros = world.between(0, 500 * World.MILLIS);
    workload.anyBroker().pauseUntil(world.nowMicros() + world.between(0, 3 * delayMicros));
    nextRequestMicros = world.nowMicros() + delayMicros;
    if (world.chance(0.7)) {
      world.after(delayMicros, source::vanish);
    }
  }

  private void lookAfter(MirroredTopicImage topic) {
    UUID id = topic.topicId();
    if (doomed.contains(id)) {
      admin.command(
          Commands.DELETE_TOPICS, Requests.delete(new DeleteTopicState().name(null).topicId(id)));
    } else if (topic.state() == State.STOPPED && (workload.isHealed() || world.chance(0.1))) {
      doomed.add(id);
    } else if (topic.state() == State.COPYING
        && topic.unsure()
        && workload.invariants().hasReachedTheSource(topic)) {
      if (workload.invariants().difference(topic).isPresent()) {
        workload.count(Situation.DELETION_MISSED);
        doomed.add(id);
      } else {
        var verified =
            new MirroredCompletion().topicId(id).timestampMs(workload.mirrorMs()).verified(true);
        admin.command(Commands.UPDATE_MIRROR, update().completions(List.of(verified)));
      }
    }
  }

  /** One check of a planned promotion, on a broker that may die meanwhile. */
  private void check(SimulatedBroker broker) {
    ClusterImage image = broker.services().image();
    if (!broker.isUp() || broker.isPaused() || image.mirrors().mirror(MIRROR).isEmpty()) {
      return;
    }
    nextRequestMicros = world.nowMicros() + 4 * workload.sessionTimeoutMs() * World.MILLIS;
    var request =
        new PromoteMirrorRequest().name(MIRROR).step(PromotionStep.CHECK.code()).topics(".*");
    broker
        .services()
        .bus()
        .request(MirrorAddresses.CHECK_PROMOTION, request)
        .onComplete(any -> nextRequestMicros = 0)
        .onSuccess(answer -> onChecked(broker, answer))
        .onFailure(
            cause -> {
              if (!(cause instanceof ApiException)) {
                throw new Violation("core doesn't throw", cause.toString(), cause);
              }
            });
  }

  void onCheckBegun(SimulatedBroker broker) {
    checked.put(broker, source.changes());
  }

  private void onChecked(SimulatedBroker broker, PromoteMirrorResponse answer) {
    broker.trace("promotion: %s", answer);
    if (answer.waiting().isEmpty()) {
      List<UUID> ready = answer.topics().stream().map(topic -> topic.topicId()).toList();
      ready.forEach(id -> planned.put(id, checked.get(broker)));
      admin.command(Commands.UPDATE_MIRROR, update().endings(ready));
    } else if (answer.waiting().get(0).contains("still being read")) {
      check(broker); // At once, or the round's result would reach nobody.
    }
  }
}
