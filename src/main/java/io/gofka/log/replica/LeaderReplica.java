package io.gofka.log.replica;

import io.gofka.common.ErrorCode;
import io.gofka.log.replica.FollowerMessage.Acked;
import io.gofka.log.replica.FollowerMessage.Follow;
import io.gofka.log.replica.FollowerMessage.Unfollow;
import io.gofka.log.replica.IsrChange.InSync;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.PartitionImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Leads one partition during one leader epoch: knows how far each follower is, and decides what is
 * committed and which ISR to propose.
 *
 * <p>Confined to its owner's thread, without I/O or clock: the owner passes in each event with the
 * monotonic time (ms) at which it happened, and carries out the effects in order. The events read
 * the {@link ReplicaLog}.
 *
 * <p>The rules:
 *
 * <ul>
 *   <li>A record is committed (below the high watermark) when it is on all replicas that are in the
 *       ISR or may be according to the controllers: those of the committed ISR, and those of each
 *       proposal without a definite answer ({@link IsrAgreement}). A replica that is to leave the
 *       ISR counts until the controllers have committed that. A follower that is about to join the
 *       ISR is waited for as well; otherwise the high watermark could always stay one step ahead of
 *       it.
 *   <li>The high watermark never falls. It doesn't advance while the ISR is smaller than
 *       min.insync.replicas, whatever acks the producers use: replicas that are eligible to lead
 *       then (KIP-966) are so because they have all committed records.
 *   <li>A follower's offset counts only after the follower's log was found to be a prefix of this
 *       one, never on its own (KAFKA-13141).
 *   <li>A follower that may have missed a tombstone or marker which has expired or was given up
 *       copies the whole log again. So does one whose own compaction relied on records that it
 *       doesn't have. A replica that can be elected cleanly has all committed records, and is never
 *       asked to.
 *   <li>A follower joins the ISR when it has all committed records and all that the log had when
 *       this epoch began, if the following process is the registered one and is neither fenced nor
 *       in controlled shutdown (KIP-841, KIP-903). It leaves the ISR when it was not caught up for
 *       {@code replica.lag.time.max.ms}. The controllers decide on both.
 * </ul>
 */
public final class LeaderReplica {
  /** What the owner has to carry out, in the order given. */
  public sealed interface Effect {}

  /** Records below are committed. */
  public record HighWatermarkAdvanced(long highWatermark) implements Effect {}

  /**
   * Propose another ISR to the controllers. The owner calls either {@link #onIsrAnswer} or {@link
   * #onIsrUnanswered}, exactly once.
   */
  public record IsrProposed(IsrChange change) implements Effect {}

  /** The controllers have committed another ISR. */
  public record IsrChanged(List<Integer> before, List<Integer> after) implements Effect {}

  /** A message without records for a follower. */
  public record Send(int followerId, LeaderMessage message) implements Effect {}

  /**
   * The follower's session has begun: push the log from {@code fromOffset} on, instead of anything
   * that was being pushed before.
   */
  public record SessionBegun(int followerId, long session, long fromOffset) implements Effect {}

  /** Push nothing more to the follower. */
  public record SessionEnded(int followerId) implements Effect {}

  /**
   * How far a follower is, for the dashboard, the command line and metrics.
   *
   * @param endOffset -1 when unknown
   */
  public record FollowerState(int brokerId, long endOffset, boolean inSync, boolean following) {}

  /**
   * The high watermark waits for a follower outside the ISR only if it was caught up within this
   * time. Joining the ISR takes it one round trip; a longer time would let a follower that has just
   * restarted delay all producers.
   */
  static final long MAX_WAIT_FOR_JOINING_MS = 500;

  private final int brokerId;
  private final UUID topicId;
  private final int partition;
  private final int leaderEpoch;
  private final long lagTimeMaxMs;
  private final ReplicaLog log;
  private final IsrAgreement agreement;
  private final FollowCheck followCheck;
  private final long epochStartOffset;
  private final Map<Integer, FollowerProgress> followers = new TreeMap<>();
  private ClusterImage cluster;
  private int minInsyncReplicas;
  private long highWatermark;
  private long lastEndOffset;
  private long lastTickMs;

  /**
   * To be created when the log has stored the new leader epoch.
   *
   * @param brokerId this broker, the leader
   * @param state of the partition, in the epoch that this broker leads
   * @param minInsyncReplicas of the topic
   * @param lagTimeMaxMs replica.lag.time.max.ms
   */
  public LeaderReplica(
      int brokerId,
      UUID topicId,
      int partition,
      PartitionImage state,
      ClusterImage cluster,
      int minInsyncReplicas,
      long lagTimeMaxMs,
      ReplicaLog log,
      long nowMs) {
    if (state.leader() != brokerId) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "%s-%d is led by %d, not by %d",
              topicId,
              partition,
              state.leader(),
              brokerId));
    }
    this.brokerId = brokerId;
    this.topicId = topicId;
    this.partition = partition;
    this.leaderEpoch = state.leaderEpoch();
    this.lagTimeMaxMs = lagTimeMaxMs;
    this.log = log;
    this.agreement = new IsrAgreement(state);
    this.followCheck = new FollowCheck(topicId, partition, leaderEpoch, log);
    this.epochStartOffset = log.logEndOffset();
    this.cluster = cluster;
    this.minInsyncReplicas = minInsyncReplicas;
    this.highWatermark = log.highWatermark();
    this.lastEndOffset = epochStartOffset;
    this.lastTickMs = nowMs;
    updateFollowers();
    assumeFollowersCaughtUp(nowMs);
  }

  // ---- events

  /** To be called once, before all other events. */
  public List<Effect> begin(long nowMs) {
    List<Effect> effects = new ArrayList<>();
    update(nowMs, effects);
    return effects;
  }

  /**
   * To be called instead of {@link #begin} when this broker has already led in this epoch, and no
   * longer knows what it proposed then.
   */
  public List<Effect> beginAgain(long nowMs) {
    agreement.proposedBefore();
    return begin(nowMs);
  }

  /** The log has grown, or more of it is durable. */
  public List<Effect> onAppended(long nowMs) {
    long endOffset = log.logEndOffset();
    if (endOffset < lastEndOffset) {
      throw new IllegalStateException(
          String.format(
              Locale.ROOT,
              "the log of %s-%d ends at %d, but ended at %d earlier in leader epoch %d",
              topicId,
              partition,
              endOffset,
              lastEndOffset,
              leaderEpoch));
    }
    if (endOffset > lastEndOffset) {
      for (FollowerProgress follower : followers.values()) {
        follower.leaderAppended(lastEndOffset, endOffset, nowMs);
      }
      lastEndOffset = endOffset;
    }
    List<Effect> effects = new ArrayList<>(1);
    maybeAdvance(nowMs, effects);
    return effects;
  }

  /**
   * A follower has sent a message.
   *
   * @param itsBrokerEpoch of the process that sent it
   */
  public List<Effect> onFollower(
      int followerId, long itsBrokerEpoch, FollowerMessage message, long nowMs) {
    List<Effect> effects = new ArrayList<>(2);
    FollowerProgress follower = followers.get(followerId);
    if (follower != null && itsBrokerEpoch < follower.brokerEpoch()) {
      return effects; // From a process that was replaced by a newer one.
    }
    if (message.leaderEpoch() != leaderEpoch || follower == null) {
      if (message instanceof Follow) {
        effects.add(new Send(followerId, followCheck.rejection(message)));
      }
      return effects;
    }
    if (itsBrokerEpoch > follower.brokerEpoch()) {
      if (follower.isLive()) {
        effects.add(new SessionEnded(followerId));
      }
      follower.restarted(itsBrokerEpoch);
    }
    switch (message) {
      case Follow follow -> onFollow(follower, follow, nowMs, effects);
      case Acked acked -> onAcked(follower, acked, nowMs, effects);
      case Unfollow _ -> {
        if (message.session() == follower.session()) {
          end(follower, effects);
        }
      }
    }
    update(nowMs, effects);
    return effects;
  }

  /**
   * The stream to that broker is closed or accepts nothing more. What the follower has acknowledged
   * remains valid.
   */
  public List<Effect> onStreamDown(int followerId) {
    List<Effect> effects = new ArrayList<>(1);
    FollowerProgress follower = followers.get(followerId);
    if (follower != null) {
      end(follower, effects);
    }
    return effects;
  }

  /**
   * Compaction or a repair is about to remove tombstones or markers below this offset: followers
   * that are not beyond it can't continue their logs.
   */
  public List<Effect> onExpiring(long endOffset) {
    List<Effect> effects = new ArrayList<>(0);
    for (FollowerProgress follower : followers.values()) {
      if (follower.continuableFrom() != FollowerProgress.UNKNOWN) {
        follower.continuableFrom(Math.max(follower.continuableFrom(), endOffset));
      }
      if (follower.endOffset() < endOffset) {
        end(follower, effects);
      }
    }
    return effects;
  }

  /**
   * The image has changed within this leader epoch: partition epoch, brokers and
   * min.insync.replicas are taken over together.
   *
   * @param ofTopic min.insync.replicas of the topic in that image
   */
  public List<Effect> onImage(PartitionImage state, ClusterImage image, int ofTopic, long nowMs) {
    if (state.leaderEpoch() != leaderEpoch) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "%s-%d has leader epoch %d, not %d",
              topicId,
              partition,
              state.leaderEpoch(),
              leaderEpoch));
    }
    cluster = image;
    minInsyncReplicas = ofTopic;
    agreement.retryNow();
    List<Effect> effects = new ArrayList<>(1);
    onAgreed(state, effects);
    update(nowMs, effects);
    return effects;
  }

  /** To be called every half of replica.lag.time.max.ms, and at {@link #retryAtMs}. */
  public List<Effect> onTick(long nowMs) {
    List<Effect> effects = new ArrayList<>(1);
    update(nowMs, effects);
    lastTickMs = nowMs;
    return effects;
  }

  /**
   * The controllers have answered a proposal. The new ISR itself is taken from the image alone,
   * which has it together with the min.insync.replicas that were in force when it was committed.
   *
   * @param error NONE when the proposal was committed
   */
  public List<Effect> onIsrAnswer(IsrChange asked, ErrorCode error, long nowMs) {
    switch (error) {
      // Committed, or the controllers' state is newer than this broker's, perhaps because of an
      // earlier proposal: the image has the result, or will have it.
      case NONE, INVALID_UPDATE_VERSION, FENCED_LEADER_EPOCH, NEW_LEADER_ELECTED ->
          agreement.onUnanswered(asked, nowMs);
      default -> agreement.onRefused(asked, nowMs);
    }
    List<Effect> effects = new ArrayList<>(1);
    update(nowMs, effects);
    return effects;
  }

  /** The proposal may have been committed, or may still be. */
  public void onIsrUnanswered(IsrChange asked, long nowMs) {
    agreement.onUnanswered(asked, nowMs);
  }

  // ---- questions

  /** When {@link #onTick} is to be called to repeat a proposal that was not committed. */
  public OptionalLong retryAtMs() {
    return agreement.retryAtMs();
  }

  public int leaderEpoch() {
    return leaderEpoch;
  }

  /** Where the log ended when this broker began to lead. */
  public long epochStartOffset() {
    return epochStartOffset;
  }

  public long highWatermark() {
    return highWatermark;
  }

  /**
   * Whether the high watermark has reached the end of the log as it was when this epoch began.
   * Until then an earlier leader may have reported a higher one, and the end of the committed
   * records is not known (KIP-207).
   */
  public boolean isHighWatermarkKnown() {
    return highWatermark >= epochStartOffset;
  }

  /**
   * Whether a follower on a broker that is not fenced is still replicating records below the
   * offset.
   */
  public boolean isReplicatingBelow(long offset) {
    return followers.values().stream()
        .anyMatch(each -> each.isLive() && isEligible(each) && each.endOffset() < offset);
  }

  /**
   * Whether the log is committed, and each of the {@link #successors} has confirmed in this leader
   * epoch that it has all of it, as durable as the topic requires.
   */
  public boolean isConfirmedByAll() {
    long endOffset = log.logEndOffset();
    SortedSet<Integer> successors = successors();
    return Math.min(log.highWatermark(), log.durableEndOffset()) >= endOffset
        && followers.values().stream()
            .allMatch(
                each -> each.endOffset() >= endOffset || !successors.contains(each.brokerId()));
  }

  /** The committed ISR. */
  public List<Integer> isr() {
    return agreement.agreed().isr();
  }

  /**
   * Other brokers that may have been elected leader without this one's knowledge: those in the ISR,
   * those proposed for it, those in the ELR (KIP-966), and the intact replicas, whose logs can
   * decide an election without this broker.
   */
  public SortedSet<Integer> successors() {
    SortedSet<Integer> successors = agreement.electable();
    successors.addAll(agreement.agreed().intactReplicas());
    successors.remove(brokerId);
    return successors;
  }

  /**
   * Whether the ISR is smaller than min.insync.replicas: nothing is committed, and acks=all is
   * refused.
   */
  public boolean isUnderMinIsr() {
    PartitionImage agreed = agreement.agreed();
    return agreed.isr().size() < Math.min(minInsyncReplicas, agreed.replicas().size());
  }

  /**
   * The smallest log start offset of the live replicas: records before it are deleted on all of
   * them. -1 while one of them has not reported its own.
   */
  public long lowWatermark() {
    long lowest = log.logStartOffset();
    for (FollowerProgress follower : followers.values()) {
      if (cluster.broker(follower.brokerId()).filter(broker -> !broker.fenced()).isPresent()) {
        lowest = Math.min(lowest, follower.logStartOffset());
      }
    }
    return lowest;
  }

  /**
   * Which of the candidates may serve a client that reads at an offset: it must be in the ISR and
   * have that offset. The most caught-up one is chosen, among equals the smallest id. Source:
   * KIP-392.
   */
  public OptionalInt closest(List<Integer> candidates, long fetchOffset) {
    FollowerProgress best = null;
    for (FollowerProgress follower : followers.values()) {
      if (candidates.contains(follower.brokerId())
          && isr().contains(follower.brokerId())
          && follower.endOffset() >= fetchOffset
          && follower.logStartOffset() <= fetchOffset
          && (best == null || follower.endOffset() > best.endOffset())) {
        best = follower;
      }
    }
    return best == null ? OptionalInt.empty() : OptionalInt.of(best.brokerId());
  }

  /** All replicas but this one, by broker id. */
  public List<FollowerState> followers() {
    return followers.values().stream()
        .map(
            each ->
                new FollowerState(
                    each.brokerId(),
                    each.endOffset(),
                    isr().contains(each.brokerId()),
                    each.isLive()))
        .toList();
  }

  /** How many offsets the slowest follower is behind this end of the log. */
  public long largestLag(long endOffset) {
    long largest = 0;
    for (var follower : followers.values()) {
      largest = Math.max(largest, endOffset - Math.max(0, follower.endOffset()));
    }
    return largest;
  }

  /** The high watermark goes first: a follower that joins the ISR must have everything below it. */
  private void update(long nowMs, List<Effect> effects) {
    detectPause(nowMs);
    maybeAdvance(nowMs, effects);
    maybePropose(nowMs, effects);
  }

  // ---- followers

  private void updateFollowers() {
    List<Integer> replicas = agreement.agreed().replicas();
    followers.keySet().retainAll(replicas);
    for (int id : replicas) {
      if (id != brokerId) {
        followers.computeIfAbsent(id, FollowerProgress::new);
      }
    }
  }

  /** Followers in the ISR get the full replica.lag.time.max.ms from now on. */
  private void assumeFollowersCaughtUp(long nowMs) {
    for (FollowerProgress follower : followers.values()) {
      if (isr().contains(follower.brokerId())) {
        follower.assumeCaughtUp(nowMs);
      }
    }
  }

  private void onFollow(
      FollowerProgress follower, Follow follow, long nowMs, List<Effect> effects) {
    if (follow.session() <= follower.session()) {
      return; // A duplicate, or late.
    }
    end(follower, effects);
    follower.asked(follow.session());
    int id = follower.brokerId();
    long continuableFrom = followCheck.continuableFrom(follow, follower);
    Optional<LeaderMessage> rejection =
        followCheck.check(follow).or(() -> checkCompaction(follower, follow, continuableFrom));
    if (rejection.isPresent()) {
      effects.add(new Send(id, rejection.get()));
      return;
    }
    follower.continuableFrom(Math.min(continuableFrom, follow.fetchOffset()));
    follower.began(follow.fetchOffset(), follow.logStartOffset(), log.logEndOffset(), nowMs);
    effects.add(
        new Send(
            id,
            new LeaderMessage.Watermark(
                topicId,
                partition,
                leaderEpoch,
                follow.session(),
                highWatermark,
                log.logStartOffset())));
    effects.add(new SessionBegun(id, follow.session(), follow.fetchOffset()));
  }

  /** Why compaction forbids to continue a log that is a prefix of this one; empty if it doesn't. */
  private Optional<LeaderMessage> checkCompaction(
      FollowerProgress follower, Follow follow, long continuableFrom) {
    Optional<LeaderMessage> later =
        Optional.of(followCheck.refused(follow, ErrorCode.REPLICA_NOT_AVAILABLE));
    if (log.isReplacingSegments() && follow.fetchOffset() < log.expiredEndOffset()) {
      return later; // It might get a value from the old segment, and its tombstone from neither.
    }
    if (follow.fetchOffset() >= continuableFrom) {
      return Optional.empty();
    }
    int id = follower.brokerId();
    if (!agreement.electable().contains(id)) {
      return Optional.of(followCheck.replicateAgain(follow));
    }
    // It must not be elected with an empty log. Either the offsets of compaction are too cautious,
    // or it has lost records in a crash, and this broker's image doesn't show that yet.
    boolean isWhole =
        isRegistered(follower) && (isr().contains(id) || agreement.agreed().elr().contains(id));
    return isWhole ? Optional.empty() : later;
  }

  private void onAcked(FollowerProgress follower, Acked acked, long nowMs, List<Effect> effects) {
    if (acked.session() < follower.session()) {
      return;
    }
    if (acked.session() > follower.session() || !follower.isLive()) {
      // The follower assumes a session that this leader doesn't have, and would wait for pushes
      // forever.
      effects.add(
          new Send(
              follower.brokerId(),
              followCheck.refused(acked, ErrorCode.FETCH_SESSION_ID_NOT_FOUND)));
      return;
    }
    if (acked.endOffset() > log.logEndOffset()) {
      // The follower reports an offset that this log doesn't have: its log has to be compared again
      // before any of its offsets counts.
      end(follower, effects);
      follower.asked(follower.session());
      effects.add(
          new Send(
              follower.brokerId(),
              followCheck.refused(acked, ErrorCode.FETCH_SESSION_ID_NOT_FOUND)));
      return;
    }
    follower.acked(acked.endOffset(), acked.logStartOffset(), log.logEndOffset(), nowMs);
  }

  private static void end(FollowerProgress follower, List<Effect> effects) {
    if (follower.isLive()) {
      follower.ended();
      effects.add(new SessionEnded(follower.brokerId()));
    }
  }

  // ---- the ISR

  private void onAgreed(PartitionImage state, List<Effect> effects) {
    List<Integer> before = isr();
    if (!agreement.onAgreed(state)) {
      return;
    }
    for (FollowerProgress follower : followers.values()) {
      if (follower.isLive() && !state.replicas().contains(follower.brokerId())) {
        effects.add(new SessionEnded(follower.brokerId()));
      }
    }
    updateFollowers();
    if (!before.equals(state.isr())) {
      effects.add(new IsrChanged(before, state.isr()));
    }
  }

  private void maybePropose(long nowMs, List<Effect> effects) {
    if (!agreement.mayPropose(nowMs) || !(agreement.mustPropose() || isIsrChangeDue(nowMs))) {
      return;
    }
    PartitionImage agreed = agreement.agreed();
    List<InSync> wanted = new ArrayList<>(agreed.replicas().size());
    for (int id : agreed.replicas()) {
      boolean isInSync = agreed.isr().contains(id);
      if (id == brokerId || shouldBeInSync(followers.get(id), isInSync, nowMs)) {
        // A broker already in the ISR stays there without a broker epoch: the controllers know its
        // process.
        boolean given = id == brokerId || isInSync;
        wanted.add(
            new InSync(id, given ? FollowerProgress.UNKNOWN : followers.get(id).brokerEpoch()));
      }
    }
    IsrChange change =
        new IsrChange(
            topicId,
            partition,
            leaderEpoch,
            agreed.partitionEpoch(),
            wanted,
            LeaderRecoveryState.RECOVERED);
    agreement.proposed(change);
    effects.add(new IsrProposed(change));
  }

  private boolean isIsrChangeDue(long nowMs) {
    for (FollowerProgress follower : followers.values()) {
      boolean isInSync = isr().contains(follower.brokerId());
      if (shouldBeInSync(follower, isInSync, nowMs) != isInSync) {
        return true;
      }
    }
    return false;
  }

  /** If this broker itself was paused, it can't tell how far the followers were meanwhile. */
  private void detectPause(long nowMs) {
    if (nowMs - lastTickMs > lagTimeMaxMs) {
      assumeFollowersCaughtUp(nowMs);
      lastTickMs = nowMs;
    }
  }

  private boolean shouldBeInSync(FollowerProgress follower, boolean isInSync, long nowMs) {
    if (!follower.isCaughtUp(log.logEndOffset(), nowMs, lagTimeMaxMs)) {
      return false;
    }
    return isInSync || mayJoin(follower);
  }

  private boolean mayJoin(FollowerProgress follower) {
    return follower.isLive()
        && follower.endOffset() >= Math.max(highWatermark, epochStartOffset)
        && isEligible(follower);
  }

  /** Whether the following process is the registered one, and may be in an ISR. */
  private boolean isEligible(FollowerProgress follower) {
    return isRegistered(follower) && cluster.brokers().get(follower.brokerId()).isActive();
  }

  private boolean isRegistered(FollowerProgress follower) {
    BrokerImage broker = cluster.brokers().get(follower.brokerId());
    return broker != null && broker.epoch() == follower.brokerEpoch();
  }

  // ---- the high watermark

  private void maybeAdvance(long nowMs, List<Effect> effects) {
    if (isUnderMinIsr()) {
      return;
    }
    long committed = log.durableEndOffset();
    for (FollowerProgress follower : followers.values()) {
      if (follower.endOffset() < committed
          && (agreement.mayBeInSync(follower.brokerId()) || isWaitedFor(follower, nowMs))) {
        committed = follower.endOffset();
      }
    }
    if (committed > highWatermark) {
      highWatermark = committed;
      effects.add(new HighWatermarkAdvanced(committed));
    }
  }

  /** Whether the follower is outside the ISR, but about to join it. */
  private boolean isWaitedFor(FollowerProgress follower, long nowMs) {
    return follower.isLive()
        && isEligible(follower)
        && follower.isCaughtUp(
            log.logEndOffset(), nowMs, Math.min(lagTimeMaxMs, MAX_WAIT_FOR_JOINING_MS));
  }
}
