package io.gofka.simulation;

import java.util.List;

/** Bugs that one could make in replication, each found by the simulation of whole clusters. */
final class ReplicationMutants {
  private static final String LEADER = "log/replica/LeaderReplica.java";
  private static final String FOLLOW_CHECK = "log/replica/FollowCheck.java";
  private static final String FOLLOWER = "log/replica/FollowerReplica.java";
  private static final String AGREEMENT = "log/replica/IsrAgreement.java";

  private ReplicationMutants() {}

  static final List<Mutant> COMMITTING =
      List.of(
          new Mutant(
              "the ISR instead of the maximal ISR",
              LEADER,
              "(agreement.mayBeInSync(follower.brokerId()) || isWaitedFor(follower, nowMs))",
              "isr().contains(follower.brokerId())"),
          new Mutant(
              "a follower that lags is not waited for before the controllers' consent",
              LEADER,
              "(agreement.mayBeInSync(follower.brokerId()) || isWaitedFor(follower, nowMs))",
              "agreement.mayBeInSync(follower.brokerId())\n"
                  + "          && follower.isCaughtUp(log.logEndOffset(), nowMs, lagTimeMaxMs)"),
          new Mutant(
              "a follower without a session is not waited for",
              LEADER,
              "(agreement.mayBeInSync(follower.brokerId()) || isWaitedFor(follower, nowMs))",
              "agreement.mayBeInSync(follower.brokerId()) && follower.isLive()"),
          new Mutant(
              "something is committed with fewer than min.insync.replicas",
              LEADER,
              "if (isUnderMinIsr()) {\n      return;\n    }\n    long committed",
              "long committed"),
          new Mutant(
              "what the leader has is committed",
              LEADER,
              "if (follower.endOffset() < committed\n",
              "if (follower.endOffset() < 0\n"),
          new Mutant(
              "whoever is proposed counts only once the controllers have agreed",
              AGREEMENT,
              "change.isr().forEach(each -> perhapsInSync.add(each.brokerId()));",
              ""),
          new Mutant(
              "a deposed leader acknowledges what waits",
              "log/shard/leader/ShardLeading.java",
              "led.get().parked().takeAll().forEach(each -> each.refuse(lost(partition), why));",
              "led.get().parked().takeAll().forEach(each -> each.succeed(why.length() - 1));"),
          new Mutant(
              "everything that waits is acknowledged when something is committed",
              "log/shard/leader/ShardLeading.java",
              "led.parked().takeBelow(highWatermark).forEach(",
              "led.parked().takeBelow(Long.MAX_VALUE).forEach("));

  static final List<Mutant> FOLLOWERS =
      List.of(
          new Mutant(
              "a batch that more than the remembered ones have passed is out of order",
              "log/producer/ProducerState.java",
              "if (producer.hasPassed(batch.lastSequence(), batch.lastOffsetDelta())) {",
              "if (sequence < 0) {"),
          new Mutant(
              "a batch before all that are known of its producer counts as written",
              "log/producer/ProducerEntry.java",
              "return behind >= remembered && (long) behind + offsetDelta + 1 <= consecutive;",
              "return behind >= remembered;"),
          new Mutant(
              "what ends where the leader's log begins is taken for what was deleted there",
              FOLLOW_CHECK,
              "if (follow.lastFetchedEpoch() < log.firstEpoch()) {",
              "if (follow.lastFetchedEpoch() < 0) {"),
          new Mutant(
              "whether a follower's log has diverged is not asked",
              FOLLOW_CHECK,
              "if (end.get().leaderEpoch() < follow.lastFetchedEpoch()\n"
                  + "        || end.get().offset() < follow.fetchOffset()) {",
              "if (end.get().offset() < 0) {"),
          new Mutant(
              "a follower's log has diverged only if it is longer",
              FOLLOW_CHECK,
              "if (end.get().leaderEpoch() < follow.lastFetchedEpoch()\n"
                  + "        || end.get().offset() < follow.fetchOffset()) {",
              "if (log.logEndOffset() < follow.fetchOffset()) {"),
          new Mutant(
              "a restarted follower still has what it had",
              LEADER,
              "follower.restarted(itsBrokerEpoch);",
              ""),
          new Mutant(
              "a follower acknowledges what it has not appended yet",
              FOLLOWER,
              "acknowledgedOffset,\n                Math.max(deletedEnd",
              "nextOffset,\n                Math.max(deletedEnd"),
          new Mutant(
              "a follower cuts its log at its high watermark",
              FOLLOWER,
              "return Math.min(offset, log.logEndOffset());",
              "return Math.min(log.highWatermark(), log.logEndOffset());"),
          new Mutant(
              "a follower cuts its log without a look at its own epochs",
              FOLLOWER,
              "return Math.min(offset, log.logEndOffset());",
              "return Math.min(leaderEnd.offset(), log.logEndOffset());"),
          new Mutant(
              "a follower that has diverged goes on as it is",
              FOLLOWER,
              "long offset = cutAt(diverged.end());",
              "long offset = log.logEndOffset();"));

  static final List<Mutant> LOGS =
      List.of(
          new Mutant(
              "followers keep no account of producers",
              "log/partition/LogAppender.java",
              "log.producers().appended(batch, timestampMs).ifPresent(segment::onAborted);",
              "if (batch.partitionLeaderEpoch() == log.latestEpoch() && log.highWatermark() < 0) {\n"
                  + "log.producers().appended(batch, timestampMs).ifPresent(segment::onAborted);}"),
          new Mutant(
              "a power failure counts as a kill",
              "log/report/StartCheck.java",
              "file.bootId().equals(bootId)",
              "file.bootId().isPresent()"),
          new Mutant(
              "what a crash has left behind is not checked",
              "log/segment/BatchScanner.java",
              "return crc.getValue() ^ expected;",
              "return 0;"),
          new Mutant(
              "a high watermark without records is not told",
              "log/shard/leader/ShardLeading.java",
              "forEach(each -> each.succeed(logStartOffset));\n    }\n    push.onWatermark(partition);",
              "forEach(each -> each.succeed(logStartOffset));\n    }"),
          new Mutant(
              "the end of the log is told before it is known what is committed",
              LEADER,
              "return highWatermark >= epochStartOffset;",
              "return true;"),
          new Mutant(
              "a repetition is appended again",
              "log/partition/PartitionLog.java",
              "return batch.hasProducerId() ? producers.check(batch) : Optional.empty();",
              "return Optional.empty();"));

  static final List<Mutant> CONTROLLERS =
      List.of(
          new Mutant(
              "a proposal of unknown fate counts as not made",
              AGREEMENT,
              "if (endsAttempt(change, nowMs)) {\n      undecided = true;",
              "if (endsAttempt(change, nowMs)) {\n      perhapsInSync.clear();"),
          new Mutant(
              "another leader in the same epoch",
              "metadata/decision/PartitionChange.java",
              "before.leaderEpoch() + (newEpoch ? 1 : 0),",
              "before.leaderEpoch(),"),
          new Mutant(
              "the partition epoch stays although something changes",
              "metadata/decision/PartitionChange.java",
              "state.partitionEpoch() + 1,",
              "state.partitionEpoch(),"),
          new Mutant(
              "a broker that may have lost the end of its logs stays eligible",
              "metadata/decision/PartitionChange.java",
              "uncleanlyRestarted.test(id) || ",
              ""),
          new Mutant(
              "a broker is told to serve although its fencing is decided",
              "metadata/controller/BrokerLiveness.java",
              "fenced || fencing,",
              "fenced,"),
          new Mutant(
              "any live replica may lead",
              "metadata/decision/PartitionChange.java",
              "if (election == Election.UNCLEAN || (rules.unclean() && !byLogs)) {",
              "if (rules.minIsr() > 0) {"));

  static List<Mutant> all() {
    return List.of(COMMITTING, FOLLOWERS, LOGS, CONTROLLERS).stream()
        .flatMap(List::stream)
        .toList();
  }
}
