package io.gofka.metadata.node;

import io.gofka.common.ApiException;
import io.gofka.common.Backoff;
import io.gofka.common.DiskHealth;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.command.BrokerHeartbeat;
import io.gofka.metadata.command.RegisterBroker.Registration;
import io.gofka.metadata.controller.BrokerLiveness;
import io.gofka.metadata.image.BrokerLease;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * The states of a broker from its own point of view: it registers, catches up with the metadata, is
 * unfenced when it is ready, and stops with a controlled shutdown.
 *
 * <pre>
 * REGISTERING → FENCED    it is registered
 * FENCED      → ACTIVE    the controller has unfenced it: it has caught up, and is ready to serve
 * ACTIVE      → FENCED    the controller has fenced it, or may have: no heartbeat was answered for
 *                         three fifths of the session timeout, counted from when the last answered
 *                         one was sent. Or the controller says that it should ask to be fenced
 * FENCED, ACTIVE → REGISTERING   the controller doesn't know it, or knows a later registration
 * FENCED, ACTIVE → UNREGISTERED  it has served, and was unregistered when it had no replicas: it is
 *                         being removed, so only its next process registers again
 * UNREGISTERED → STOPPED  its owner wants it to stop
 * any other   → STOPPING  its owner wants it to stop
 * STOPPING    → STOPPED   the controller lets it go, doesn't do so in time, has not answered for
 *                         that time (so it is fenced anyway, or soon), or doesn't know it
 * REGISTERING → FAILED    it is refused for good, or at first for too long
 * </pre>
 *
 * <p>Confined to one thread, without I/O or clock; {@code nowMs} is monotonic. One registration and
 * one heartbeat are on their way at most; each ends with one of the calls for its outcome.
 */
public final class BrokerLifecycle {
  /** The states of a broker. */
  public enum State {
    REGISTERING,
    FENCED,
    ACTIVE,
    UNREGISTERED,
    STOPPING,
    STOPPED,
    FAILED
  }

  /** An action for the owner. */
  sealed interface Effect {}

  /** Send a registration. */
  record Register() implements Effect {}

  /**
   * Send a heartbeat.
   *
   * @param number to be passed back with the result
   */
  record Beat(long number, BrokerHeartbeat heartbeat) implements Effect {}

  /** The state has changed. */
  record StateChanged(State state) implements Effect {}

  /** The cluster has refused the broker for good; emitted with the state FAILED. */
  record Refused(ApiException why) implements Effect {}

  /**
   * @param heartbeatIntervalMs {@code broker.heartbeat_interval}
   * @param sessionTimeoutMs {@code kraft.timeout}
   * @param registrationTimeoutMs how long an active controller may refuse the first registration
   * @param shutdownTimeoutMs maximum time of a controlled shutdown
   */
  public record Settings(
      long heartbeatIntervalMs,
      long sessionTimeoutMs,
      long registrationTimeoutMs,
      long shutdownTimeoutMs) {}

  /** First pause before a retry; it doubles each time. */
  static final long FIRST_RETRY_MS = 50;

  static final long LAST_RETRY_MS = 1_000;

  /** Errors for which a retry is useless. */
  private static final Set<ErrorCode> FINAL =
      Set.of(
          ErrorCode.INVALID_REGISTRATION,
          ErrorCode.INCONSISTENT_CLUSTER_ID,
          ErrorCode.UNSUPPORTED_VERSION);

  /** Errors that say that no controller is active; a node waits for one without a limit. */
  public static final Set<ErrorCode> NO_CONTROLLER =
      Set.of(
          ErrorCode.REQUEST_TIMED_OUT,
          ErrorCode.NOT_CONTROLLER,
          ErrorCode.COORDINATOR_NOT_AVAILABLE,
          ErrorCode.BROKER_NOT_AVAILABLE);

  private static final long NEVER = Long.MAX_VALUE;

  private final Settings settings;
  private final Backoff backoff;
  private State state = State.REGISTERING;
  private Optional<Registration> registration = Optional.empty();
  private boolean everRegistered;
  private boolean everActive;
  private boolean ready;
  private boolean registering;
  private boolean registerAgain;
  private long metadataOffset = -1;
  private Optional<Boolean> fencedInImage = Optional.empty();
  private boolean toldSinceBeat;
  private long nextMs;
  private long beatNumber;
  private long beatSentMs = NEVER;
  private long answeredSentMs;
  private boolean leads;

  /** Fenced only because no controller has answered in time; no controller has said so. */
  private boolean silent;

  private DiskHealth disk = DiskHealth.UNKNOWN;

  /** It has given up its lease and asks to be fenced, until a controller says otherwise. */
  private boolean yields;

  private long refusedSinceMs = NEVER;
  private long unknownSinceMs = NEVER;
  private long stopAtMs = NEVER;
  private long patientUntilMs = NEVER;

  BrokerLifecycle(Settings settings, RandomGenerator random, long nowMs) {
    this.settings = settings;
    this.backoff = new Backoff(FIRST_RETRY_MS, LAST_RETRY_MS, random);
    this.nextMs = nowMs;
  }

  State state() {
    return state;
  }

  /** The latest registration; kept while a new one is requested. */
  Optional<Registration> registration() {
    return registration;
  }

  /** When {@link #onTick} must be called next. */
  long nextDeadlineMs() {
    long deadlineMs = Math.min(nextMs, stopAtMs);
    return Math.min(deadlineMs, state == State.ACTIVE ? leaseEndMs() : patientUntilMs);
  }

  List<Effect> onTick(long nowMs) {
    List<Effect> effects = new ArrayList<>();
    if (nowMs >= stopAtMs || nowMs >= patientUntilMs) {
      become(State.STOPPED, effects);
      return effects;
    }
    if (state == State.ACTIVE && nowMs >= leaseEndMs()) {
      become(State.FENCED, effects);
      silent = true;
    }
    if (nowMs < nextMs) {
      return effects;
    }
    if (state == State.REGISTERING) {
      register(effects);
    } else if (state == State.FENCED || state == State.ACTIVE || state == State.STOPPING) {
      beat(nowMs, effects); // Replaces an unanswered one.
    }
    return effects;
  }

  /**
   * The time until which no other broker can have taken over its partitions. If no controller
   * answers, that time is in the past, but the lease isn't NONE.
   */
  BrokerLease lease() {
    return leads || silent ? new BrokerLease(leaseEndMs()) : BrokerLease.NONE;
  }

  /**
   * The controller waits for at least the same time, starting later, at the arrival of the
   * heartbeat. A controller that becomes active afterwards does the same.
   */
  private long leaseEndMs() {
    return answeredSentMs + leaseMs();
  }

  private long leaseMs() {
    return BrokerLiveness.leaseMs(settings.sessionTimeoutMs());
  }

  // ---- Registration.

  private void register(List<Effect> effects) {
    registering = true;
    registerAgain = false;
    nextMs = NEVER;
    effects.add(new Register());
  }

  List<Effect> onRegistered(Registration accepted, long nowMs) {
    List<Effect> effects = new ArrayList<>();
    registering = false;
    if (state != State.REGISTERING) {
      if (state == State.STOPPING) {
        registration = Optional.of(accepted);
        beat(nowMs, effects);
      }
      return effects;
    }
    registration = Optional.of(accepted);
    if (!everRegistered) {
      // A new process stays fenced until a later heartbeat. A process that registers again may be
      // unfenced, with a session that has run out, so only a heartbeat extends its lease.
      answeredSentMs = nowMs;
    }
    everRegistered = true;
    unknownSinceMs = NEVER;
    backoff.reset();
    if (registerAgain) {
      register(effects);
      return effects;
    }
    become(State.FENCED, effects);
    beat(nowMs, effects);
    return effects;
  }

  List<Effect> onRegistrationFailed(ApiException cause, long nowMs) {
    List<Effect> effects = new ArrayList<>();
    registering = false;
    if (state == State.STOPPING) {
      become(State.STOPPED, effects);
      return effects;
    }
    if (state != State.REGISTERING) {
      return effects;
    }
    boolean refused = !NO_CONTROLLER.contains(cause.errorCode());
    refusedSinceMs = refused ? Math.min(refusedSinceMs, nowMs) : NEVER;
    boolean tooLate =
        refused && !everRegistered && nowMs - refusedSinceMs >= settings.registrationTimeoutMs();
    if (tooLate || FINAL.contains(cause.errorCode())) {
      become(State.FAILED, effects);
      effects.add(new Refused(cause));
      return effects;
    }
    nextMs = nowMs + backoff.nextMs();
    return effects;
  }

  /** The data of the registration has changed. */
  List<Effect> onChanged(long nowMs) {
    List<Effect> effects = new ArrayList<>();
    if (state == State.REGISTERING && registering) {
      registerAgain = true;
    } else if (state == State.FENCED || state == State.ACTIVE) {
      beatSentMs = NEVER;
      become(State.REGISTERING, effects);
      register(effects);
    }
    return effects;
  }

  // ---- Heartbeats.

  /** The broker is ready to serve clients. */
  List<Effect> onReady(long nowMs) {
    ready = true;
    List<Effect> effects = new ArrayList<>();
    if (state == State.FENCED) {
      beat(nowMs, effects);
    }
    return effects;
  }

  /** The health of the node's worst disk has changed; the next heartbeat carries it. */
  void onDisk(DiskHealth health) {
    disk = health;
  }

  /**
   * This node has a new image.
   *
   * @param fenced the broker's state in it; empty when it doesn't have the current registration
   */
  List<Effect> onImage(long offset, Optional<Boolean> fenced, long nowMs) {
    List<Effect> effects = new ArrayList<>();
    boolean caughtUp = hasOwnRegistration();
    metadataOffset = Math.max(metadataOffset, offset);
    boolean changed = fenced.isPresent() && !fenced.equals(fencedInImage);
    fencedInImage = fenced;
    if (state == State.STOPPING && changed && fenced.get()) {
      leads = false;
    }
    if (state != State.FENCED && state != State.ACTIVE) {
      return effects;
    }
    silent &= !(changed && fenced.get());
    if (changed && nowMs < leaseEndMs()) { // An older image may contradict a newer answer.
      toldSinceBeat = true;
      become(fenced.get() ? State.FENCED : State.ACTIVE, effects);
    }
    if (state == State.FENCED && !caughtUp && hasOwnRegistration()) {
      beat(nowMs, effects); // This may be all that the controller is waiting for.
    }
    return effects;
  }

  /** This node's image says that the broker was unregistered, and that it has no replicas. */
  List<Effect> onRemoved() {
    List<Effect> effects = new ArrayList<>();
    if (everActive && (state == State.FENCED || state == State.ACTIVE)) {
      become(State.UNREGISTERED, effects);
    }
    return effects;
  }

  private boolean hasOwnRegistration() {
    return registration.filter(own -> metadataOffset >= own.brokerEpoch()).isPresent();
  }

  private void beat(long nowMs, List<Effect> effects) {
    Registration own = registration.orElseThrow();
    boolean stopping = state == State.STOPPING;
    beatSentMs = nowMs;
    toldSinceBeat = false;
    nextMs = nowMs + Math.max(settings.heartbeatIntervalMs(), settings.sessionTimeoutMs() / 4);
    effects.add(
        new Beat(
            ++beatNumber,
            new BrokerHeartbeat(
                own.brokerId(),
                own.brokerEpoch(),
                metadataOffset,
                (!ready || yields) && !stopping,
                stopping,
                disk)));
  }

  List<Effect> onAnswer(long number, BrokerHeartbeat.Reply reply, long nowMs) {
    List<Effect> effects = new ArrayList<>();
    if (!isAwaited(number)) {
      return effects;
    }
    backoff.reset();
    unknownSinceMs = NEVER;
    nextMs = Math.max(nowMs, beatSentMs + settings.heartbeatIntervalMs());
    yields = reply.shouldFence() && state != State.STOPPING;
    if (yields) {
      beatSentMs = NEVER;
      endLease(nowMs, effects);
      return effects;
    }
    if (reply.fenced()) {
      silent = false;
    } else {
      // A fenced broker has no lease, even if an older image shows it as active.
      answeredSentMs = beatSentMs;
    }
    if (state == State.STOPPING) {
      leads &= !reply.fenced();
      patientUntilMs = beatSentMs + leaseMs();
    }
    beatSentMs = NEVER;
    if (state == State.STOPPING) {
      if (reply.shouldShutDown()) {
        become(State.STOPPED, effects);
      } else {
        nextMs = nowMs + Math.min(FIRST_RETRY_MS, settings.heartbeatIntervalMs());
      }
      return effects;
    }
    if (!toldSinceBeat && (reply.fenced() || nowMs < leaseEndMs())) {
      become(reply.fenced() ? State.FENCED : State.ACTIVE, effects);
    }
    if (state == State.FENCED && ready && hasOwnRegistration()) {
      nextMs = nowMs + Math.min(FIRST_RETRY_MS, settings.heartbeatIntervalMs());
    }
    return effects;
  }

  /** Only an answer can begin the next lease; an image that shows the broker as active can't. */
  private void endLease(long nowMs, List<Effect> effects) {
    answeredSentMs = Math.min(answeredSentMs, nowMs - leaseMs());
    become(State.FENCED, effects);
    silent = false;
  }

  List<Effect> onNoAnswer(long number, ErrorCode code, long nowMs) {
    List<Effect> effects = new ArrayList<>();
    if (!isAwaited(number)) {
      return effects;
    }
    beatSentMs = NEVER;
    boolean unknown =
        code == ErrorCode.STALE_BROKER_EPOCH || code == ErrorCode.BROKER_ID_NOT_REGISTERED;
    if (unknown && state == State.STOPPING) {
      become(State.STOPPED, effects); // It isn't registered, so it may stop at once.
    } else if (unknown && !awaitsImage(code, nowMs)) {
      become(State.REGISTERING, effects);
      register(effects);
    } else {
      if (unknown) {
        unknownSinceMs = Math.min(unknownSinceMs, nowMs);
        become(State.FENCED, effects);
        silent = false;
      }
      nextMs = nowMs + Math.min(backoff.nextMs(), settings.heartbeatIntervalMs());
    }
    return effects;
  }

  /**
   * The controller's answer can overtake the image that tells whether the broker is being removed.
   * The broker waits for that image for one session timeout.
   */
  private boolean awaitsImage(ErrorCode code, long nowMs) {
    return code == ErrorCode.BROKER_ID_NOT_REGISTERED
        && fencedInImage.isPresent()
        && nowMs - Math.min(unknownSinceMs, nowMs) < settings.sessionTimeoutMs();
  }

  private boolean isAwaited(long number) {
    return number == beatNumber && beatSentMs != NEVER;
  }

  // ---- The end.

  /** Starts a controlled shutdown: the broker stops when its leaderships have been moved. */
  List<Effect> onShutdown(long nowMs) {
    List<Effect> effects = new ArrayList<>();
    switch (state) {
      case STOPPING, STOPPED, FAILED -> {}
      case UNREGISTERED -> become(State.STOPPED, effects);
      case REGISTERING -> {
        if (registration.isEmpty() && !registering) {
          become(State.STOPPED, effects);
        } else {
          stopWithin(nowMs, effects);
          if (!registering) {
            beat(nowMs, effects);
          }
        }
      }
      case FENCED, ACTIVE -> {
        stopWithin(nowMs, effects);
        beat(nowMs, effects);
      }
    }
    return effects;
  }

  private void stopWithin(long nowMs, List<Effect> effects) {
    stopAtMs = nowMs + settings.shutdownTimeoutMs();
    patientUntilMs = nowMs + leaseMs(); // It gets a whole session to answer.
    nextMs = NEVER;
    become(State.STOPPING, effects);
  }

  private void become(State next, List<Effect> effects) {
    if (state != next) {
      state = next;
      silent = false;
      leads = next == State.ACTIVE || (leads && next == State.STOPPING);
      everActive |= next == State.ACTIVE;
      effects.add(new StateChanged(next));
      if (next == State.UNREGISTERED || next == State.STOPPED || next == State.FAILED) {
        nextMs = NEVER;
        stopAtMs = NEVER;
        patientUntilMs = NEVER;
        beatSentMs = NEVER;
      }
    }
  }
}
