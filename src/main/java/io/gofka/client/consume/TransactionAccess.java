package io.gofka.client.consume;

import io.gofka.client.group.Committer;
import io.gofka.client.group.GroupMember;
import io.gofka.client.group.Membership;
import io.gofka.client.group.StartingPoint;
import io.gofka.client.transaction.Transaction;
import io.gofka.client.transaction.TransactionShell;
import io.gofka.client.transaction.Transactions;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The transactional producer of one group member. Confined to the client's event loop.
 *
 * <p>The group, not the transactional id, keeps a former owner of a partition from committing
 * (KIP-447), so any id will do that no other member uses. With an instance id it is the same after
 * a restart, which aborts the open transaction of the predecessor at once.
 */
final class TransactionAccess {
  private final Transactions transactions;
  private final GroupMember member;
  private final String id;
  private TransactionShell producer;

  TransactionAccess(Transactions transactions, Membership membership, GroupMember member) {
    this.transactions = transactions;
    this.member = member;
    this.id =
        membership.group()
            + "-"
            + membership.instanceId().orElseGet(() -> UUID.randomUUID().toString());
  }

  int maxOpenMs() {
    return transactions.settings().abortAfterMs();
  }

  /** A producer that is fenced, mostly because a transaction has timed out, is replaced. */
  Transaction begin() {
    if (producer != null && producer.isFenced()) {
      producer.close(0);
      producer = null;
    }
    if (producer == null) {
      producer = transactions.separate(id);
    }
    return producer.begin();
  }

  /** As {@link GroupMember#committer}. */
  Committer committer(Map<TopicPartition, StartingPoint> offsets) {
    return member.committer(offsets);
  }

  /** As {@link GroupMember#checkTopics}. */
  Future<Void> checkTopics(Set<TopicPartition> partitions) {
    return member.checkTopics(partitions);
  }

  /** As {@link GroupMember#metadata}. */
  String metadata() {
    return member.metadata();
  }

  /** As {@link GroupMember#committedMetadata}. */
  Future<Set<String>> committedMetadata(Set<TopicPartition> partitions) {
    return member.committedMetadata(partitions);
  }

  Future<Void> close(long timeoutMs) {
    return producer == null ? Future.succeededFuture() : producer.close(timeoutMs);
  }
}
