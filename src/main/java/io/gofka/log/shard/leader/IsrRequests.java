package io.gofka.log.shard.leader;

import io.gofka.common.ErrorCode;
import io.gofka.log.replica.ChangeIsrs;
import io.gofka.log.replica.IsrChange;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.log.shard.table.LedPartition;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.platform.bus.Loop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Sends the ISR proposals of all partitions of a shard to the controllers together. One request is
 * in flight at a time; further proposals go into the next one. When a broker fails, the ISRs of
 * thousands of partitions change at once.
 */
final class IsrRequests {
  /** Maximum number of changes in one request. */
  static final int MAX_CHANGES = 2_000;

  /** The partition that proposes a change, with the role in which it does. */
  record Asker(ShardPartition partition, LedPartition led) {
    boolean isCurrent() {
      return partition.led().filter(each -> each == led).isPresent();
    }
  }

  private record Wanted(Asker asker, IsrChange change) {}

  /** Receives the answer to a proposal. */
  interface OnAnswer {
    void answer(Asker asker, IsrChange change, ErrorCode error);
  }

  /** Called when it is unknown whether the change was made. */
  interface OnUnanswered {
    void unanswered(Asker asker, IsrChange change);
  }

  private final Loop loop;
  private final OnAnswer onAnswer;
  private final OnUnanswered onUnanswered;
  private final Deque<Wanted> waiting = new ArrayDeque<>();
  private boolean underWay;

  IsrRequests(Loop loop, OnAnswer onAnswer, OnUnanswered onUnanswered) {
    this.loop = loop;
    this.onAnswer = onAnswer;
    this.onUnanswered = onUnanswered;
  }

  void add(Asker asker, IsrChange change) {
    waiting.add(new Wanted(asker, change));
    if (!underWay) {
      underWay = true;
      loop.soon(this::ask); // Further proposals of this turn go into the same request.
    }
  }

  private void ask() {
    List<Wanted> asked = new ArrayList<>();
    while (!waiting.isEmpty() && asked.size() < MAX_CHANGES) {
      Wanted next = waiting.remove();
      if (next.asker().isCurrent()) {
        asked.add(next);
      }
    }
    if (asked.isEmpty()) {
      underWay = false;
      return;
    }
    loop.ask(
        ReplicaAddresses.REPLICA_CHANGE_ISRS,
        new ChangeIsrs(asked.stream().map(Wanted::change).toList()),
        results -> {
          for (int i = 0; i < asked.size(); i++) {
            onAnswer.answer(asked.get(i).asker(), asked.get(i).change(), results.get(i));
          }
          ask();
        },
        failure -> {
          asked.forEach(each -> onUnanswered.unanswered(each.asker(), each.change()));
          ask();
        });
  }
}
