package io.gofka.tools.lag;

import io.gofka.client.GofkaException;
import io.gofka.client.Position;
import io.gofka.client.admin.AdminParts;
import io.gofka.client.admin.PartitionReset;
import io.gofka.client.admin.PlannedReset;
import io.gofka.client.admin.ResetTarget;
import io.gofka.common.TopicPartition;
import io.gofka.tools.lag.NextRecord.Kind;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Plans the offset reset that skips a record, and no committed record that the user hasn't named.
 * The reset itself refuses a group that has members, or has moved since the plan.
 */
final class RecordSkips {
  private final AdminParts parts;
  private final String group;
  private final SkipTarget target;
  private final TopicPartition partition;

  RecordSkips(AdminParts parts, String group, SkipTarget target) {
    this.parts = parts;
    this.group = group;
    this.target = target;
    this.partition = target.partition();
  }

  Future<PlannedReset> plan() {
    var after =
        new ResetTarget(
            partition.topic(),
            OptionalInt.of(partition.partition()),
            Position.offset(target.offset() + 1));
    return parts
        .groups()
        .group(group)
        .map(LagAdmin::requireCommittedOffsets)
        .compose(exists -> parts.resets().plan(group, after))
        .compose(
            reset ->
                parts
                    .calls()
                    .offsets(true)
                    .latest(List.of(partition))
                    .compose(ends -> checked(reset, ends.get(partition))));
  }

  private Future<PlannedReset> checked(PlannedReset reset, long lastStableOffset) {
    if (target.offset() >= lastStableOffset) {
      throw refused(
          "%s has no committed record at offset %s: the log ends, or an open transaction begins, at offset %s"
              .formatted(partition, target.offset(), lastStableOffset));
    }
    PartitionReset change =
        PlannedReset.partitionsOf(List.of(reset)).stream()
            .filter(it -> it.nextOffset() <= target.offset())
            .findFirst()
            .orElseThrow(
                () ->
                    refused(
                        "group %s is already past offset %s of %s"
                            .formatted(group, target.offset(), partition)));
    if (change.to() != target.offset() + 1) {
      throw refused(partition + " has changed during the preview; try again");
    }
    return next(target.offset())
        .map(this::requireRecord)
        .compose(
            found ->
                change.nextOffset() == target.offset()
                    ? Future.succeededFuture(found)
                    : next(change.nextOffset()))
        .map(this::sentence)
        .compose(sentence -> withoutOffset().map(warning -> reset.saying(sentence + warning)));
  }

  /** A consumer that began at the end would be moved back. */
  private Future<String> withoutOffset() {
    var key = new io.gofka.client.TopicPartition(partition.topic(), partition.partition());
    return parts
        .lags()
        .committed(group)
        .map(
            offsets ->
                offsets.containsKey(key)
                    ? ""
                    : ". It has no offset there yet, and will read all later records, whatever auto.offset.reset says");
  }

  private Future<NextRecord> next(long from) {
    return new NextRecords(parts.calls())
        .find(Map.of(partition, from))
        .map(
            found -> {
              if (found.get(partition).kind() == Kind.UNREADABLE) {
                throw refused(
                    "offset %s of %s can't be read: you lack the permission, or the broker fails at it. A reset of the offset needs no record"
                        .formatted(from, partition));
              }
              return found.get(partition);
            });
  }

  /** An aborted record counts: by default, Kafka's consumers get it and can fail at it. */
  private NextRecord requireRecord(NextRecord found) {
    boolean hasRecord = found.kind() == Kind.RECORD;
    if ((hasRecord && found.offset() == target.offset())
        || found.abortedOffset().equals(OptionalLong.of(target.offset()))) {
      return found;
    }
    throw refused(
        "%s has no record at offset %s, but a transaction marker or a gap%s"
            .formatted(
                partition,
                target.offset(),
                hasRecord ? "; the next record is at offset " + found.offset() : ""));
  }

  private String sentence(NextRecord first) {
    long offset = target.offset();
    if (first.kind() != Kind.RECORD || first.offset() >= offset) {
      return "%s skips the record at offset %s of %s, and goes on at offset %s"
          .formatted(group, offset, partition, offset + 1);
    }
    if (first.offset() < target.fromOffset()) {
      throw refused(
          ("group %1$s has not committed offsets %2$s to %3$s of %4$s, and would skip them too."
                  + " If they are processed, skip from offset %2$s. Otherwise let a consumer with max.poll.records=1 commit them first")
              .formatted(group, first.offset(), offset - 1, partition));
    }
    return "%s skips all records at offsets %s to %s of %s, and goes on at offset %s"
        .formatted(group, first.offset(), offset, partition, offset + 1);
  }

  private static GofkaException refused(String why) {
    return new GofkaException.Refused(why, null);
  }
}
