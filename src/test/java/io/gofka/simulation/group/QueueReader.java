package io.gofka.simulation.group;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.share.ShareAddresses;
import io.gofka.coordinator.share.partition.message.AcknowledgeRecords;
import io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Batch;
import io.gofka.coordinator.share.partition.message.AcquireRecords;
import io.gofka.coordinator.share.partition.message.ReleaseRecords;
import io.gofka.coordinator.share.partition.message.ShareMember;
import io.gofka.simulation.group.Surroundings.Broker;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Acquires the records of one partition for a member, and accepts, releases, rejects, renews or
 * forgets them. Acknowledgements go with the next fetch or alone, and are sometimes repeated.
 */
final class QueueReader {
  /** Every so many records, one can't be processed by anybody. */
  private static final int POISON_EVERY = 11;

  private final QueueGroup group;
  private final QueueMember member;
  private final Surroundings world;
  private final int index;
  private final QueueHistory history;
  private final ShareMember id;
  private final Link leader;
  private final Set<Long> held = new TreeSet<>();

  QueueReader(QueueGroup group, QueueMember member, int index) {
    this.group = group;
    this.member = member;
    this.world = group.world;
    this.index = index;
    this.history = group.history(index);
    this.id = new ShareMember(QueueGroup.ID, member.name);
    this.leader = new Link(world, AllGroups.QUEUE, index);
  }

  private TopicIdPartition partition() {
    return world.topic(AllGroups.QUEUE).partition(index);
  }

  void poll() {
    List<Batch> batches = process();
    if (member.assigned().contains(index) && (batches.isEmpty() || world.chance(0.5))) {
      acquire(batches);
    } else if (batches.isEmpty()) {
      member.after(AllGroups.HEARTBEAT_MS, this::poll);
    } else {
      acknowledge(batches);
    }
  }

  /** Closes the share session. */
  void close() {
    leader.ask(
        broker -> broker.bus().request(ShareAddresses.SHARE_RELEASE.at(0), new ReleaseRecords(id)));
  }

  private List<Batch> process() {
    List<Batch> batches = new ArrayList<>();
    for (long offset : List.copyOf(held)) {
      AcknowledgeRecords.Type type = choose(offset);
      if (type != AcknowledgeRecords.Type.RENEW) {
        held.remove(offset);
      }
      if (world.chance(0.04)) {
        world.count(Tally.LOCK_ABANDONED);
      } else {
        batches.add(new Batch(offset, offset, List.of(type)));
      }
    }
    return batches;
  }

  private AcknowledgeRecords.Type choose(long offset) {
    if (offset % POISON_EVERY == POISON_EVERY - 1) {
      return AcknowledgeRecords.Type.RELEASE;
    }
    return switch (world.between(0, 9)) {
      case 0 -> AcknowledgeRecords.Type.RELEASE;
      case 1 -> AcknowledgeRecords.Type.REJECT;
      case 2 -> AcknowledgeRecords.Type.RENEW;
      default -> AcknowledgeRecords.Type.ACCEPT;
    };
  }

  private void acquire(List<Batch> batches) {
    var mode =
        world.chance(0.5) ? AcquireRecords.Mode.BATCH_OPTIMIZED : AcquireRecords.Mode.RECORD_LIMIT;
    var limits =
        new AcquireRecords.Limits(
            world.between(1, 12), 5, 1, 1 << 20, world.between(0, 4) * 100, mode);
    var request =
        new AcquireRecords(
            group.nextAcquireId(),
            id,
            batches.isEmpty()
                ? List.of()
                : List.of(new AcknowledgeRecords.Partition(partition(), batches)),
            List.of(partition()),
            limits);
    member.ask(
        leader,
        broker -> onArrival(broker, request, batches),
        reply -> onAcquired(batches, reply),
        error -> onAnswer(batches, error));
    if (world.chance(0.05)) {
      var end = new AcquireRecords.EndWait(request.acquireId());
      leader.ask(broker -> broker.bus().request(ShareAddresses.SHARE_END_WAIT.at(0), end));
    }
  }

  private Future<AcquireRecords.Reply> onArrival(
      Broker broker, AcquireRecords request, List<Batch> batches) {
    QueueHistory.Arrival arrival = history.onAcquire();
    Consumer<ErrorCode> outcome = history.onAcknowledge(broker.id(), batches);
    return broker
        .bus()
        .request(ShareAddresses.SHARE_ACQUIRE.at(0), request)
        .onSuccess(
            reply -> {
              reply.acknowledged().forEach(result -> outcome.accept(result.error()));
              for (AcquireRecords.Result result : reply.results()) {
                result.records().release();
                result
                    .acquired()
                    .forEach(range -> history.onDelivered(broker.id(), arrival, range));
              }
            });
  }

  private void onAcquired(List<Batch> batches, AcquireRecords.Reply reply) {
    for (AcquireRecords.Result result : reply.results()) {
      member.expect(leader, result.error());
      for (AcquireRecords.Range range : result.acquired()) {
        LongStream.rangeClosed(range.firstOffset(), range.lastOffset()).forEach(held::add);
      }
    }
    onAnswer(batches, batches.isEmpty() ? ErrorCode.NONE : reply.acknowledged().get(0).error());
  }

  private void acknowledge(List<Batch> batches) {
    var request =
        new AcknowledgeRecords(id, List.of(new AcknowledgeRecords.Partition(partition(), batches)));
    member.ask(
        leader,
        broker -> {
          Consumer<ErrorCode> outcome = history.onAcknowledge(broker.id(), batches);
          return broker
              .bus()
              .request(ShareAddresses.SHARE_ACKNOWLEDGE.at(0), request)
              .map(reply -> reply.results().get(0).error())
              .onSuccess(outcome::accept);
        },
        error -> onAnswer(batches, error),
        error -> onAnswer(batches, error));
  }

  private void onAnswer(List<Batch> batches, ErrorCode error) {
    // As in Kafka, an offset beyond all that a new leader has handed out is an invalid request.
    member.expect(leader, error, ErrorCode.INVALID_RECORD_STATE, ErrorCode.INVALID_REQUEST);
    if (error == ErrorCode.NONE) {
      batches.forEach(batch -> world.count(tally(batch.types().get(0))));
    }
    if (Client.isRetriable(error) && !batches.isEmpty() && world.chance(0.5)) {
      member.soon(() -> acknowledge(batches));
    } else {
      member.soon(this::poll);
    }
  }

  private static Tally tally(AcknowledgeRecords.Type type) {
    return switch (type) {
      case ACCEPT -> Tally.ACCEPTED;
      case RELEASE -> Tally.RELEASED;
      case REJECT -> Tally.REJECTED;
      default -> Tally.RENEWED;
    };
  }
}
