package io.gofka.cluster.discovery;

import io.gofka.common.Backoff;
import io.gofka.common.Clock;
import io.gofka.common.FoundNode;
import io.gofka.common.FoundNodes;
import io.gofka.common.Loggers;
import io.gofka.platform.PlatformAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Finds other nodes by Hazelcast, and announces them as {@link PlatformAddresses#NODES_FOUND}. Its
 * start doesn't wait for them. While Hazelcast can't start, for example because this node's name
 * has no address yet, it tries again.
 */
public final class DiscoveryVerticle extends BusVerticle {
  private static final Logger LOG = Loggers.of(DiscoveryVerticle.class);

  private static final long FIRST_PAUSE_MS = 500;
  private static final long LONGEST_PAUSE_MS = 15_000;

  /** Time after which the same nodes are announced again. */
  private static final long REPEAT_MS = 5_000;

  /** Longest pause between starts that don't help, because a listed node has another group, say. */
  private static final long LONGEST_REJOIN_PAUSE_MS = 300_000;

  /** Maximum time that the stop of the node waits for Hazelcast. */
  private static final long STOP_TIMEOUT_MS = 300;

  private final Places places;
  private final SeenNodes seen;
  private final AloneNotice alone;
  private final Backoff backoff =
      new Backoff(FIRST_PAUSE_MS, LONGEST_PAUSE_MS, new SplittableRandom());
  private final Backoff rejoins =
      new Backoff(4 * REPEAT_MS, LONGEST_REJOIN_PAUSE_MS, new SplittableRandom());

  private HazelcastShell hazelcast;
  private FoundNodes announced = new FoundNodes(List.of());
  private long timer = -1;
  private String told = "";
  private long nextRejoinMs = Long.MIN_VALUE;
  private boolean checking;
  private boolean joined;

  public DiscoveryVerticle(Bus bus, Places places) {
    super(bus);
    this.places = places;
    this.seen = new SeenNodes(places.self(), places.secret());
    this.alone = new AloneNotice(places);
  }

  @Override
  public Future<?> start() {
    LOG.info("{} looks for other nodes {}", places.self().nodeId(), places);
    every(REPEAT_MS, this::onRepeatDue);
    begin();
    return Future.succeededFuture();
  }

  private void begin() {
    HazelcastShell made = new HazelcastShell(places, () -> onThisContext(this::look));
    hazelcast = made;
    run(made::start).onComplete(done -> onJoined(), this::onFailed);
  }

  /** That there is nobody else is news, too. */
  private void onJoined() {
    if (!isStopped()) {
      look();
      joined = true;
      told = "";
      backoff.reset();
      repeat();
    }
  }

  /** Something that may block. */
  @FunctionalInterface
  private interface Blocking {
    void run() throws IOException;
  }

  /**
   * Runs it on a thread of its own, because it may take long, and go on when Vert.x is closed. The
   * future completes on this verticle's context.
   */
  private Future<Void> run(Blocking work) {
    Promise<Void> done = Promise.promise();
    Runnable task =
        () -> {
          try {
            work.run();
            onThisContext(done::tryComplete);
          } catch (IOException | RuntimeException failure) {
            onThisContext(() -> done.tryFail(failure));
          }
        };
    Thread thread = new Thread(task, "discovery");
    thread.setDaemon(true);
    thread.start();
    return done.future();
  }

  private void onThisContext(Runnable action) {
    try {
      context.runOnContext(v -> action.run());
    } catch (RejectedExecutionException closed) {
      LOG.debug("Hazelcast has ended after this node");
    }
  }

  private void onFailed(Throwable cause) {
    if (isStopped()) {
      return;
    }
    String why = String.valueOf(cause.getMessage());
    if (!why.equals(told)) {
      told = why;
      LOG.warn("This node can't look for others yet, and tries again: {}", why);
    }
    timer = vertx.setTimer(backoff.nextMs(), due -> begin());
  }

  private void look() {
    if (isStopped() || hazelcast.isMerging()) {
      return;
    }
    if (joined && hazelcast.hasFailed()) {
      joined = false;
      onFailed(new IOException("Hazelcast has ended by itself"));
      return;
    }
    SeenNodes.News news = seen.onMembers(hazelcast.others());
    news.refused().forEach(why -> LOG.warn("A member of the Hazelcast cluster at {}", why));
    news.found().forEach(DiscoveryVerticle::tell);
    if (news.all().isPresent()) {
      announced = news.all().get();
      bus.announce(PlatformAddresses.NODES_FOUND, announced);
    }
  }

  private void onRepeatDue() {
    repeat();
    if (!joined || checking || places.isMulticast() || Clock.SYSTEM.nowMs() < nextRejoinMs) {
      return;
    }
    checking = true;
    HazelcastShell checked = hazelcast;
    AtomicBoolean missed = new AtomicBoolean();
    run(() -> missed.set(checked.missesListedNodes()))
        .onComplete(
            done -> {
              checking = false;
              if (!missed.get()) {
                rejoins.reset();
              } else if (joined && !isStopped() && checked == hazelcast && !checked.isMerging()) {
                rejoin();
              }
            });
  }

  private void rejoin() {
    LOG.info("A node {} runs, but was not found yet; discovery starts again", places);
    joined = false;
    nextRejoinMs = Clock.SYSTEM.nowMs() + rejoins.nextMs();
    run(hazelcast::stop)
        .onComplete(
            ended -> {
              if (!isStopped()) {
                begin();
              }
            });
  }

  private void repeat() {
    if (joined) {
      bus.announce(PlatformAddresses.NODES_FOUND, announced);
      alone.onLook(announced.nodes().isEmpty()).ifPresent(LOG::info);
    }
  }

  private static void tell(FoundNode node) {
    String roles =
        node.roles().stream()
            .sorted()
            .map(role -> role.name().toLowerCase(Locale.ROOT))
            .collect(Collectors.joining(", "));
    LOG.info("Found {} ({}) at {}", node.nodeId(), roles, node.address());
  }

  /** Completes when Hazelcast has ended, or after {@link #STOP_TIMEOUT_MS}. */
  @Override
  public Future<?> stop() {
    Future<?> withdrawn = super.stop();
    vertx.cancelTimer(timer);
    Promise<Void> ended = Promise.promise();
    long late = vertx.setTimer(STOP_TIMEOUT_MS, due -> ended.tryComplete());
    run(hazelcast::stop)
        .onComplete(
            done -> {
              vertx.cancelTimer(late);
              ended.tryComplete();
            });
    return withdrawn.eventually(ended::future);
  }
}
