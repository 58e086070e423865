package io.gofka.mirror;

import io.gofka.broker.api.BrokerContext;
import io.gofka.client.admin.ClientAdmin;
import io.gofka.client.connection.ClientLoop;
import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.common.Principal;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.node.ForwardingVerticle;
import io.gofka.mirror.plan.Listing;
import io.gofka.mirror.plan.LocalView;
import io.gofka.mirror.plan.MirrorPlan;
import io.gofka.mirror.plan.SourceReader;
import io.gofka.mirror.plan.SourceView;
import io.gofka.mirror.plan.TopicUpdates;
import io.gofka.protocol.message.UpdateMirrorCommand;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.slf4j.Logger;

/**
 * Gives this cluster the topics, partitions and settings of one mirror's source, while this broker
 * is the active one with the lowest id. One round runs at a time, and what fails is left to the
 * next. It copies neither group offsets nor ACLs. Confined to the event loop of the source's
 * client.
 */
final class MirrorManager {
  private static final Logger LOG = Loggers.of(MirrorManager.class);

  /** From the end of one round to the start of the next. */
  private static final long INTERVAL_MS = 5_000;

  private static final int MAX_LOGGED_PROBLEMS = 20;
  private static final long NOT_MANAGING = -1;
  private static final long NO_TIMER = -1;

  private final String name;
  private final BrokerContext broker;
  private final ClientAdmin source;
  private final ClientLoop loop;

  /** The version of the mirror that this broker manages. */
  private long version = NOT_MANAGING;

  private long timer = NO_TIMER;
  private boolean isInRound;

  /** A problem is logged when it begins. */
  private Set<String> lastProblems = Set.of();

  private Optional<LastRound> lastRound = Optional.empty();

  MirrorManager(String name, BrokerContext broker, ClientAdmin source, ClientLoop loop) {
    this.name = name;
    this.broker = broker;
    this.source = source;
    this.loop = loop;
  }

  /** A new manager and a changed mirror begin a round at once. The image must have the mirror. */
  void onImage(ClusterImage image) {
    int self = broker.brokerId();
    boolean manages =
        image.isActive(self)
            && image.brokers().keySet().stream().noneMatch(id -> id < self && image.isActive(id));
    manage(manages ? image.mirrors().mirror(name).orElseThrow().version() : NOT_MANAGING);
  }

  /** Empty unless this broker is the manager and has finished a round. */
  Optional<LastRound> lastRound() {
    return lastRound.filter(round -> round.version() == version);
  }

  /** A command that is in flight may still be applied. */
  void close() {
    manage(NOT_MANAGING);
  }

  private void manage(long next) {
    if (next != version) {
      version = next;
      broker.vertx().cancelTimer(timer);
      maybeBeginRound();
    }
  }

  private void maybeBeginRound() {
    if (isInRound || version == NOT_MANAGING) {
      return;
    }
    isInRound = true;
    long begunWith = version;
    Set<String> problems = new LinkedHashSet<>();
    loop.call(() -> round(problems))
        .onFailure(cause -> problems.add("The clusters can't be compared: " + cause))
        .onComplete(
            done -> {
              isInRound = false;
              if (version == begunWith) {
                log(problems);
                timer = broker.vertx().setTimer(INTERVAL_MS, id -> maybeBeginRound());
              } else {
                maybeBeginRound();
              }
            });
  }

  private Future<Void> round(Set<String> problems) {
    // Taken before the source is read, as LocalView requires.
    ClusterImage image = broker.image().get();
    MirrorImage mirror = image.mirrors().mirror(name).orElseThrow();
    LocalView local = new LocalView(image, broker.config().get(), Map.of(), Listing.of(Map.of()));
    long timestampMs = Clock.SYSTEM.timestampMs();
    if (mirror.acls()) {
      problems.add("ACLs are not copied. Create them in this cluster.");
    }
    Promise<Listing<SourceView>> read = Promise.promise();
    new SourceReader(source, mirror).read(image).subscribe().with(read::complete, read::fail);
    return read.future()
        .compose(view -> loop.offload(() -> MirrorPlan.of(mirror, view, local, timestampMs)))
        .compose(
            plan -> {
              plan.problems().forEach(problem -> problems.add(problem.message()));
              Future<Void> sent = Future.succeededFuture();
              for (UpdateMirrorCommand command : TopicUpdates.of(name, plan, timestampMs)) {
                sent = sent.compose(before -> send(command, problems));
              }
              return sent.onSuccess(
                  all ->
                      lastRound =
                          Optional.of(
                              new LastRound(
                                  plan.version(),
                                  Clock.SYSTEM.nowMs(),
                                  plan.problems(),
                                  OptionalLong.empty(),
                                  0)));
            });
  }

  /** Never fails: a command that is refused in every round must not hold up those behind it. */
  private Future<Void> send(UpdateMirrorCommand command, Set<String> problems) {
    if (command.mirrorVersion() != version) {
      return Future.succeededFuture();
    }
    return ForwardingVerticle.ask(
            broker.bus(), Commands.UPDATE_MIRROR, command, Principal.ANONYMOUS)
        .onSuccess(
            reply ->
                reply
                    .refusals()
                    .forEach(it -> problems.add("Topic " + it.name() + ": " + it.errorMessage())))
        .onFailure(cause -> problems.add("Topics can't be changed here: " + cause.getMessage()))
        .<Void>mapEmpty()
        .otherwiseEmpty();
  }

  private void log(Set<String> problems) {
    var begun = problems.stream().filter(problem -> !lastProblems.contains(problem)).toList();
    begun.stream()
        .limit(MAX_LOGGED_PROBLEMS)
        .forEach(problem -> LOG.warn("Mirror {}: {}", name, problem));
    if (begun.size() > MAX_LOGGED_PROBLEMS) {
      LOG.warn("Mirror {} has {} more problems", name, begun.size() - MAX_LOGGED_PROBLEMS);
    }
    lastProblems = problems;
  }
}
