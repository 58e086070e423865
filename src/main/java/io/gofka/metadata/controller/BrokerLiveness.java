package io.gofka.metadata.controller;

import io.gofka.common.ApiException;
import io.gofka.common.DiskHealth;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.Uuids;
import io.gofka.metadata.command.BrokerHeartbeat;
import io.gofka.metadata.command.BrokerHeartbeat.Reply;
import io.gofka.metadata.command.ProbeNode;
import io.gofka.metadata.command.ProbeNode.Outcome;
import io.gofka.metadata.decision.Features;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Decides which brokers are alive; used by the active controller. The times of contact are not in
 * the metadata log, so a new active controller starts without them and waits for a grace period
 * before it fences silent brokers.
 *
 * <p>The states of a broker, which are stored in the image, and their transitions:
 *
 * <pre>
 * fenced → active       a heartbeat from a broker whose image has its own registration
 * active → fenced       silence for the session timeout, or for three fifths of it when nobody
 *                       answers at its address either; it asks for it; its process is dead
 * active → stopping     it wants to stop (controlled shutdown): its leaderships move first
 * stopping → fenced     it leads nothing, and all active brokers have heard so: it may stop.
 *                       Or silence
 * </pre>
 *
 * <p>A broker's process is known to be dead when its address refuses connections, or when another
 * process answers there. The controller probes the address when the broker's stream breaks, after a
 * fifth of the session timeout without heartbeats, and when it becomes active. A heartbeat during
 * the probe proves that the broker is alive, whatever the result. A probe without an answer proves
 * nothing, since the process may be paused. But it shortens the session timeout to the time for
 * which a broker considers itself a leader without answered heartbeats ({@link #leaseMs}).
 *
 * <p>Brokers that fail together are fenced together, so that their whole ISR enters the ELR.
 * Otherwise the broker that is fenced last would be the only replica in sync, and intact replicas
 * would have to wait for it. So a fencing waits while it would leave an ISR with suspected brokers
 * only.
 *
 * <p>Pure, confined to one thread; times are monotonic. Brokers without an incarnation id belong to
 * this process and are not monitored.
 */
public final class BrokerLiveness {
  /** Time between two probes of a broker that doesn't answer. */
  static final long PROBE_INTERVAL_MS = 500;

  /** An action for the owner. */
  sealed interface Effect {}

  /** Change a broker's state, unless it has registered again in the meantime. */
  record StateWanted(
      int brokerId, long epoch, boolean fenced, boolean inControlledShutdown, String why)
      implements Effect {}

  /** Probe a broker's process, then call {@link #onProbed}. */
  record ProbeWanted(int brokerId, long epoch, String nodeId, HostPort address) implements Effect {}

  /** Whether a new process may replace a broker's previous process. */
  enum Predecessor {
    /** There is no previous process, or it no longer sends heartbeats. */
    GONE,
    /** It sent heartbeats recently, or had no chance to do so yet: its address must be probed. */
    UNCERTAIN,
    /** It sent heartbeats recently, and has no address to probe. */
    ALIVE
  }

  /**
   * A broker's progress in following the metadata.
   *
   * @param metadataOffset of its image
   * @param lastHeardMs time of its last heartbeat
   * @param lastCaughtUpMs when it last had all committed metadata; {@link #NEVER} if it never had
   */
  record Follower(
      int brokerId, String nodeId, long metadataOffset, long lastHeardMs, long lastCaughtUpMs) {}

  static final long NEVER = -1;

  /**
   * Time without heartbeats after which a broker is no longer listed as follower. The same as
   * Kafka's.
   */
  static final long FOLLOWER_TIMEOUT_MS = 300_000;

  private static final class Contact {
    private final long epoch;
    private long lastHeardMs;
    private long metadataOffset = NEVER;
    private long committedWhenHeard = NEVER;
    private long lastCaughtUpMs = NEVER;
    private long shutdownOffset = NEVER;
    private long fencingOffset = NEVER;

    /** How the process is known to be dead. */
    private Optional<String> death = Optional.empty();

    private boolean suspected;
    private boolean unanswered;
    private boolean probing;
    private long probeStartedMs;
    private long nextProbeMs;

    Contact(long epoch, long lastHeardMs) {
      this.epoch = epoch;
      this.lastHeardMs = lastHeardMs;
    }
  }

  private final long sessionTimeoutMs;
  private final long gracePeriodMs;
  private final Map<Integer, Contact> contacts = new HashMap<>();
  private final Set<Integer> registering = new HashSet<>();
  private long activeSinceMs;
  private OptionalLong postponedSinceMs = OptionalLong.empty();

  /** Before this time, no broker is fenced for missing heartbeats. */
  private long graceEndsMs = Long.MIN_VALUE;

  /**
   * @param sessionTimeoutMs time without heartbeats after which a broker is fenced
   * @param gracePeriodMs time after becoming active during which no broker is fenced for missing
   *     heartbeats
   */
  BrokerLiveness(long sessionTimeoutMs, long gracePeriodMs) {
    this.sessionTimeoutMs = sessionTimeoutMs;
    this.gracePeriodMs = gracePeriodMs;
  }

  /** This controller has become the active one. */
  List<Effect> onActive(ClusterImage image, long nowMs) {
    contacts.clear();
    registering.clear();
    activeSinceMs = nowMs;
    postponedSinceMs = OptionalLong.empty();
    for (BrokerImage broker : image.brokers().values()) {
      if (isWatched(broker) && !broker.fenced()) {
        Contact contact = new Contact(broker.epoch(), NEVER);
        contact.suspected = true;
        contact.nextProbeMs = nowMs;
        contacts.put(broker.id(), contact);
      }
    }
    return onTick(image, nowMs);
  }

  /**
   * A broker has sent a heartbeat. {@link #answer} is called when it is confirmed that this
   * controller is still the active one.
   *
   * @param decided image that includes all proposed records
   * @param committed image of the committed records
   * @param inOrder whether all partitions in {@code decided} have been updated after the last
   *     change of a broker's state
   * @throws ApiException BROKER_ID_NOT_REGISTERED, STALE_BROKER_EPOCH
   */
  List<Effect> onHeartbeat(
      ClusterImage decided,
      ClusterImage committed,
      BrokerHeartbeat heartbeat,
      boolean inOrder,
      long nowMs) {
    BrokerImage broker = checked(decided, heartbeat);
    Contact contact = contact(broker, nowMs);
    noteProgress(contact, heartbeat.metadataOffset(), committed.metadataOffset(), nowMs);
    contact.lastHeardMs = nowMs;
    contact.suspected = false;
    contact.unanswered = false;
    contact.death = Optional.empty();
    contact.metadataOffset = Math.max(contact.metadataOffset, heartbeat.metadataOffset());
    boolean caughtUp = heartbeat.metadataOffset() >= broker.epoch();
    List<Effect> effects = new ArrayList<>(1);
    if (registering.contains(broker.id())) {
      return effects;
    }
    noteFencing(decided, broker, contact);
    if (broker.fenced()) {
      if (!heartbeat.wantFence() && !heartbeat.wantShutDown() && caughtUp) {
        effects.add(wanted(broker, false, false, "it has caught up"));
      }
    } else if (heartbeat.wantShutDown()) {
      stopSlowly(decided, committed, broker, contact, inOrder, effects);
    } else if (heartbeat.wantFence()) {
      DiskHealth disk = heartbeat.disk();
      String why = disk.isStalledOrRecovering() ? "its disk " + disk.predicate() : "it wants to be";
      effects.add(wanted(broker, true, broker.inControlledShutdown(), why));
    }
    return effects;
  }

  private static void noteProgress(Contact contact, long offset, long committed, long nowMs) {
    if (offset >= committed) {
      contact.lastCaughtUpMs = nowMs;
    } else if (contact.committedWhenHeard != NEVER && offset >= contact.committedWhenHeard) {
      // Under constant changes, a broker never has the last entry, so the end at its last heartbeat
      // counts.
      contact.lastCaughtUpMs = Math.max(contact.lastCaughtUpMs, contact.lastHeardMs);
    }
    contact.committedWhenHeard = committed;
  }

  /** The brokers that follow the metadata and have sent heartbeats to this controller. */
  List<Follower> followers(ClusterImage image, long nowMs) {
    List<Follower> followers = new ArrayList<>();
    for (BrokerImage broker : image.brokers().values()) {
      Contact contact = contacts.get(broker.id());
      if (contact != null
          && contact.epoch == broker.epoch()
          && contact.metadataOffset != NEVER
          && nowMs - contact.lastHeardMs < FOLLOWER_TIMEOUT_MS) {
        followers.add(
            new Follower(
                broker.id(),
                broker.nodeId(),
                contact.metadataOffset,
                contact.lastHeardMs,
                contact.lastCaughtUpMs));
      }
    }
    return followers;
  }

  /**
   * The answer to a heartbeat.
   *
   * @param decided image that includes all proposed records
   * @param committed image of the committed records
   * @throws ApiException BROKER_ID_NOT_REGISTERED, STALE_BROKER_EPOCH
   */
  Reply answer(
      ClusterImage decided, ClusterImage committed, BrokerHeartbeat heartbeat, long nowMs) {
    BrokerImage broker = checked(decided, heartbeat);
    Contact contact = contact(broker, nowMs);
    boolean caughtUp = heartbeat.metadataOffset() >= broker.epoch();
    if (registering.contains(broker.id())) {
      return new Reply(caughtUp, true, false);
    }
    BrokerImage known = committed.brokers().get(broker.id());
    boolean fenced = known == null || known.epoch() != broker.epoch() || known.fenced();
    noteFencing(decided, broker, contact);
    // A proposed fencing already counts: the broker must not start to serve again.
    boolean fencing = broker.fenced() || committed.metadataOffset() < contact.fencingOffset;
    return new Reply(
        caughtUp, fenced || fencing, fenced && broker.fenced() && heartbeat.wantShutDown());
  }

  /** Remembers a proposed fencing, which takes effect even if it is reversed soon. */
  private static void noteFencing(ClusterImage decided, BrokerImage broker, Contact contact) {
    if (broker.fenced()) {
      contact.fencingOffset = decided.metadataOffset();
    }
  }

  private void stopSlowly(
      ClusterImage decided,
      ClusterImage committed,
      BrokerImage broker,
      Contact contact,
      boolean inOrder,
      List<Effect> effects) {
    if (!broker.inControlledShutdown()) {
      effects.add(wanted(broker, false, true, "it wants to stop"));
      return;
    }
    if (contact.shutdownOffset == NEVER && inOrder) {
      contact.shutdownOffset = decided.metadataOffset(); // In that image, it leads no partition.
    }
    if (contact.shutdownOffset != NEVER
        && committed.metadataOffset() >= contact.shutdownOffset
        && allActiveHave(decided, contact.shutdownOffset)) {
      effects.add(wanted(broker, true, true, "it leads nothing any more"));
    }
  }

  /**
   * Whether all active brokers have this metadata, so that none refers clients to the stopped
   * broker.
   */
  private boolean allActiveHave(ClusterImage image, long offset) {
    for (BrokerImage other : image.brokers().values()) {
      if (other.isActive() && isWatched(other)) {
        Contact contact = contacts.get(other.id());
        if (contact == null || contact.metadataOffset < offset) {
          return false;
        }
      }
    }
    return true;
  }

  /**
   * The time since the last tick shows that this process was paused. Heartbeats from that time are
   * still unread, connections may have to be reopened, and the broker of this process couldn't send
   * any. So all brokers get a full session timeout again.
   */
  void onStandstill(long nowMs) {
    graceEndsMs = nowMs + sessionTimeoutMs;
  }

  /** Fences and probes silent brokers. To be called several times per session timeout. */
  List<Effect> onTick(ClusterImage image, long nowMs) {
    contacts.keySet().removeIf(id -> !image.brokers().containsKey(id));
    List<Effect> effects = new ArrayList<>();
    for (BrokerImage broker : image.brokers().values()) {
      if (isWatched(broker) && !broker.fenced()) {
        Contact contact = contact(broker, nowMs);
        if (whyToFence(contact, nowMs).isEmpty()) {
          contact.suspected |= silenceMs(contact, nowMs) >= sessionTimeoutMs / 5;
          maybeProbe(broker, contact, nowMs, effects);
        }
      }
    }
    effects.addAll(fenceFailed(image, nowMs));
    return effects;
  }

  /** A new process registers, so the broker's unfenced process has ended. */
  List<Effect> onReplaced(ClusterImage image, BrokerImage former, long nowMs) {
    contact(former, nowMs).death = Optional.of("a new process registers");
    return fenceFailed(image, nowMs);
  }

  /** Whether failed brokers wait for their fencing. */
  boolean isPostponing() {
    return postponedSinceMs.isPresent();
  }

  /** To be called when a broker may have proved to be alive. */
  List<Effect> maybeEndPostponement(ClusterImage image, long nowMs) {
    return postponedSinceMs.isPresent() ? fenceFailed(image, nowMs) : List.of();
  }

  private List<Effect> fenceFailed(ClusterImage image, long nowMs) {
    Map<Integer, Effect> failed = new TreeMap<>();
    Set<Integer> suspected = new HashSet<>();
    for (BrokerImage broker : image.brokers().values()) {
      if (isWatched(broker) && !broker.fenced()) {
        Contact contact = contact(broker, nowMs);
        Optional<String> why = whyToFence(contact, nowMs);
        if (why.isPresent()) {
          failed.put(broker.id(), wanted(broker, true, broker.inControlledShutdown(), why.get()));
        } else if (contact.suspected) {
          suspected.add(broker.id());
        }
      }
    }
    long sinceMs = postponedSinceMs.orElse(nowMs);
    // A pause of this process gives the suspected brokers a second session.
    long limitMs = Math.max(sessionTimeoutMs, gracePeriodMs) + sessionTimeoutMs;
    boolean postponed =
        !failed.isEmpty()
            && !suspected.isEmpty()
            && nowMs - sinceMs <= limitMs
            && leavesOnlySuspected(image, failed.keySet(), suspected);
    postponedSinceMs = postponed ? OptionalLong.of(sinceMs) : OptionalLong.empty();
    return postponed ? List.of() : List.copyOf(failed.values());
  }

  private static boolean leavesOnlySuspected(
      ClusterImage image, Set<Integer> failed, Set<Integer> suspected) {
    Set<Integer> both = new HashSet<>(failed);
    both.addAll(suspected);
    return image.topicsByName().values().stream()
        .flatMap(topic -> topic.partitions().stream())
        .map(PartitionImage::isr)
        .anyMatch(
            isr ->
                both.containsAll(isr) && !failed.containsAll(isr) && !suspected.containsAll(isr));
  }

  private Optional<String> whyToFence(Contact contact, long nowMs) {
    return contact.death.isEmpty() && nowMs >= Math.max(graceEndsMs, deadlineMs(contact))
        ? Optional.of("it sent no heartbeat for " + silenceMs(contact, nowMs) + " ms")
        : contact.death;
  }

  /**
   * Whether a broker has registered or sent a heartbeat within the session timeout, or had no
   * chance to.
   */
  boolean isHeard(int brokerId, long nowMs) {
    Contact contact = contacts.get(brokerId);
    return (contact == null ? nowMs - activeSinceMs : silenceMs(contact, nowMs)) < sessionTimeoutMs;
  }

  private long silenceMs(Contact contact, long nowMs) {
    return nowMs - (contact.lastHeardMs == NEVER ? activeSinceMs : contact.lastHeardMs);
  }

  private long deadlineMs(Contact contact) {
    long heard = contact.lastHeardMs == NEVER ? activeSinceMs : contact.lastHeardMs;
    long patienceMs = contact.unanswered ? leaseMs(sessionTimeoutMs) : sessionTimeoutMs;
    return Math.max(heard + patienceMs, activeSinceMs + gracePeriodMs);
  }

  /**
   * How long a broker may consider itself a leader without answered heartbeats. It is never fenced
   * for missing heartbeats before that time has passed since the arrival of the last answered one.
   */
  public static long leaseMs(long sessionTimeoutMs) {
    return sessionTimeoutMs * 3 / 5;
  }

  /** The stream with a broker's heartbeats has broken. */
  List<Effect> onStreamBroken(ClusterImage image, int brokerId, long epoch, long nowMs) {
    BrokerImage broker = image.brokers().get(brokerId);
    List<Effect> effects = new ArrayList<>(1);
    if (broker != null && broker.epoch() == epoch && isWatched(broker) && !broker.fenced()) {
      Contact contact = contact(broker, nowMs);
      contact.suspected = true;
      contact.nextProbeMs = nowMs;
      maybeProbe(broker, contact, nowMs, effects);
    }
    return effects;
  }

  private static void maybeProbe(
      BrokerImage broker, Contact contact, long nowMs, List<Effect> effects) {
    if (contact.suspected
        && !contact.probing
        && nowMs >= contact.nextProbeMs
        && broker.address().isPresent()) {
      contact.probing = true;
      contact.probeStartedMs = nowMs;
      effects.add(
          new ProbeWanted(broker.id(), broker.epoch(), broker.nodeId(), broker.address().get()));
    }
  }

  /** The result of a {@link ProbeWanted}. */
  List<Effect> onProbed(
      ClusterImage image, int brokerId, long epoch, ProbeNode.Result result, long nowMs) {
    BrokerImage broker = image.brokers().get(brokerId);
    Contact contact = contacts.get(brokerId);
    if (broker == null || contact == null || broker.epoch() != epoch || contact.epoch != epoch) {
      return List.of();
    }
    contact.probing = false;
    if (broker.fenced()) {
      return List.of();
    }
    if (contact.lastHeardMs > contact.probeStartedMs) {
      List<Effect> effects = new ArrayList<>(1);
      maybeProbe(broker, contact, nowMs, effects); // There may be a new reason to probe.
      return effects;
    }
    contact.nextProbeMs = nowMs + PROBE_INTERVAL_MS;
    if (isDead(broker.incarnationId(), result)) {
      String why =
          result.outcome() == Outcome.REFUSED
              ? "no process listens at " + broker.address().map(HostPort::toString).orElse("")
              : "another process answers at its address";
      contact.death = Optional.of(why);
      return fenceFailed(image, nowMs);
    }
    contact.unanswered = result.outcome() == Outcome.SILENT;
    if (result.outcome() == Outcome.ANSWERED) {
      contact.suspected = false; // It reconnects by itself, or its session times out.
    }
    return maybeEndPostponement(image, nowMs);
  }

  /** Whether a probe proves that a process has ended. */
  static boolean isDead(UUID incarnationId, ProbeNode.Result result) {
    return result.outcome() == Outcome.REFUSED
        || (result.outcome() == Outcome.ANSWERED
            && result.incarnationId().filter(id -> !id.equals(incarnationId)).isPresent());
  }

  /** Whether a process may register as a broker that is already known. */
  Predecessor predecessor(BrokerImage known, UUID incarnationId, long nowMs) {
    if (!isWatched(known) || known.incarnationId().equals(incarnationId)) {
      return Predecessor.GONE;
    }
    Contact contact = contacts.get(known.id());
    boolean heard =
        contact != null
            && contact.epoch == known.epoch()
            && contact.lastHeardMs != NEVER
            && nowMs < contact.lastHeardMs + sessionTimeoutMs;
    // The process may have a lease from the previous controller, however short the grace period is.
    long doubtMs = Math.max(gracePeriodMs, leaseMs(sessionTimeoutMs));
    boolean maybe = heard || (!known.fenced() && nowMs < activeSinceMs + doubtMs);
    if (!maybe) {
      return Predecessor.GONE;
    }
    return known.address().isPresent() ? Predecessor.UNCERTAIN : Predecessor.ALIVE;
  }

  /** A new process of a broker begins to register; its partitions are updated first. */
  void onRegistering(int brokerId) {
    registering.add(brokerId);
  }

  /** Whether a registration of the broker is in progress. */
  boolean isRegistering(int brokerId) {
    return registering.contains(brokerId);
  }

  /** The registration is complete; it counts as the first contact. */
  void onRegistered(int brokerId, long epoch, long nowMs) {
    Contact contact = contacts.get(brokerId);
    if (contact == null || contact.epoch < epoch) {
      contacts.put(brokerId, new Contact(epoch, nowMs));
    }
  }

  /** The registration has ended, with or without success. */
  void onRegistrationEnded(int brokerId) {
    registering.remove(brokerId);
  }

  static boolean isWatched(BrokerImage broker) {
    return !broker.incarnationId().equals(Uuids.ZERO);
  }

  /** The broker's contact data; a new registration counts as contact. */
  private Contact contact(BrokerImage broker, long nowMs) {
    Contact contact = contacts.get(broker.id());
    if (contact == null || contact.epoch != broker.epoch()) {
      contact = new Contact(broker.epoch(), nowMs);
      contacts.put(broker.id(), contact);
    }
    return contact;
  }

  private static BrokerImage checked(ClusterImage image, BrokerHeartbeat heartbeat) {
    BrokerImage broker = image.brokers().get(heartbeat.brokerId());
    if (broker == null) {
      throw new ApiException(
          ErrorCode.BROKER_ID_NOT_REGISTERED,
          "no broker " + heartbeat.brokerId() + " is registered");
    }
    if (broker.epoch() != heartbeat.brokerEpoch()) {
      throw new ApiException(
          ErrorCode.STALE_BROKER_EPOCH,
          String.format(
              Locale.ROOT,
              "broker %d has epoch %d, not %d",
              broker.id(),
              broker.epoch(),
              heartbeat.brokerEpoch()));
    }
    if (Features.isTooOld(broker.features()) && Features.hasRequiredLevel(image)) {
      // It was unreachable when the level was raised. It registers again, and learns the remedy.
      throw new ApiException(
          ErrorCode.STALE_BROKER_EPOCH, "broker " + broker.id() + " runs a release before 0.5.0");
    }
    return broker;
  }

  private static StateWanted wanted(
      BrokerImage broker, boolean fenced, boolean inControlledShutdown, String why) {
    return new StateWanted(broker.id(), broker.epoch(), fenced, inControlledShutdown, why);
  }
}
