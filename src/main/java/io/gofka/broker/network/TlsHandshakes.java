package io.gofka.broker.network;

import io.gofka.broker.api.LogLimiter;
import io.gofka.common.Principal;
import io.netty.channel.Channel;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The connections of a TLS listener on one data loop whose handshakes have not ended. Bounds their
 * time and memory.
 *
 * <p>A silent connection takes no place and no memory for TLS. One that has begun needs one of a
 * limited number of places; while there is none, it isn't read, and the oldest slow handshake is
 * closed for it. Confined to the loop.
 */
final class TlsHandshakes {
  /** Time from the admission of a connection to the end of its handshake. */
  static final long TIMEOUT_MS = 30_000;

  /** After this time, a handshake that waits for its client must give its place to another. */
  static final long SLOW_MS = 2_000;

  /** Of one listener on all loops. */
  static final int PLACES = 512;

  private final TlsEngines tls;
  private final int places;
  private final LogLimiter log;
  private final LongSupplier clockMs;
  private final Executor workers;

  // Each in the order in which they were added.
  private final Set<TlsHandshake> all = new LinkedHashSet<>();
  private final Set<TlsHandshake> waiting = new LinkedHashSet<>();
  private final Set<TlsHandshake> running = new LinkedHashSet<>();

  TlsHandshakes(
      TlsEngines tls, int places, LogLimiter log, LongSupplier clockMs, Executor workers) {
    this.workers = workers;
    this.tls = tls;
    this.places = places;
    this.log = log;
    this.clockMs = clockMs;
  }

  /**
   * Makes a connection begin with a handshake. Called before anything is read from it.
   *
   * @param secured is called after a successful handshake and before the first request, with the
   *     principal of the client's certificate
   */
  void add(Channel channel, Consumer<Optional<Principal>> secured) {
    TlsHandshake handshake = new TlsHandshake(this, tls, channel, clockMs.getAsLong(), secured);
    all.add(handshake);
    channel.pipeline().addFirst(handshake);
  }

  /** The client has sent its first bytes. */
  void onBegun(TlsHandshake handshake) {
    waiting.add(handshake);
    fillPlaces();
    makeRoom();
  }

  /** The handshake has succeeded, or its connection is being closed. */
  void onEnded(TlsHandshake handshake) {
    all.remove(handshake);
    waiting.remove(handshake);
    if (running.remove(handshake)) {
      fillPlaces();
    }
  }

  private void fillPlaces() {
    while (running.size() < places && !waiting.isEmpty()) {
      TlsHandshake next = waiting.iterator().next();
      waiting.remove(next);
      running.add(next);
      next.run(clockMs.getAsLong());
    }
  }

  private void makeRoom() {
    if (waiting.isEmpty()) {
      return;
    }
    long nowMs = clockMs.getAsLong();
    List<TlsHandshake> slow =
        running.stream()
            .takeWhile(handshake -> nowMs - handshake.runningSinceMs() >= SLOW_MS)
            .filter(handshake -> handshake.clientsTurnMs(nowMs) >= SLOW_MS)
            .limit(waiting.size())
            .toList();
    slow.forEach(
        handshake -> handshake.refuse("its TLS handshake is slow, and others are waiting"));
  }

  /** To be called about once a second. */
  void sweep() {
    long nowMs = clockMs.getAsLong();
    List<TlsHandshake> overdue =
        all.stream().takeWhile(handshake -> nowMs - handshake.admittedMs() >= TIMEOUT_MS).toList();
    overdue.forEach(
        handshake -> handshake.refuse("no TLS handshake within " + TIMEOUT_MS / 1_000 + " s"));
    makeRoom();
  }

  /** The listener ends. */
  void close() {
    tls.close();
  }

  /** The workers' queue is bounded by the places: tasks of closed connections are skipped. */
  void compute(Runnable task) {
    workers.execute(task);
  }

  /** For any thread. */
  long nowMs() {
    return clockMs.getAsLong();
  }

  void logRefusal(Channel channel, String reason) {
    // The reason can contain names from the client's certificate.
    String oneLine = reason.replaceAll("\\p{Cntrl}", " ");
    log.info(
        clockMs.getAsLong(), "Refusing a connection of {}: {}", channel.remoteAddress(), oneLine);
  }
}
