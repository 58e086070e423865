package io.gofka.tools.lag;

import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.GroupDetails;
import io.gofka.client.admin.AdminParts;
import io.gofka.client.admin.ClientAdmin;
import io.gofka.client.admin.HoldingTransaction;
import io.gofka.client.admin.HoldingTransactionReader;
import io.gofka.client.admin.Partial;
import io.gofka.client.admin.PlannedReset;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.Fault;
import io.gofka.common.TopicPartition;
import io.gofka.tools.lag.GroupSample.Offsets;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Asks a cluster for what a {@link LagWatch} needs, and skips records. Any thread may call it. */
public final class LagAdmin {
  private final AdminParts parts;
  private final ClientLoop loop;

  public LagAdmin(Gofka client) {
    this.parts = ClientAdmin.of(client).parts();
    this.loop = parts.calls().cluster().loop();
  }

  /** Reads no records. Refuses a share group. */
  public Uni<Partial<GroupSample>> sample(String group) {
    return loop.uni(
        () ->
            Partial.of(
                skipped ->
                    parts
                        .groups()
                        .group(group)
                        .map(LagAdmin::requireCommittedOffsets)
                        .compose(details -> sample(details, skipped))));
  }

  /** Fetches a batch or more of each partition. */
  public Uni<Map<TopicPartition, NextRecord>> nextRecords(Map<TopicPartition, Long> from) {
    return loop.uni(() -> new NextRecords(parts.calls()).find(from).compose(this::named));
  }

  private Future<Map<TopicPartition, NextRecord>> named(Map<TopicPartition, NextRecord> next) {
    Map<TopicPartition, Long> held = new HashMap<>();
    next.forEach(
        (partition, record) -> {
          if (record.kind() == NextRecord.Kind.OPEN_TRANSACTION) {
            held.put(partition, record.offset());
          }
        });
    return new HoldingTransactionReader(parts.calls())
        .at(held)
        .map(
            found -> {
              Map<TopicPartition, NextRecord> all = new HashMap<>(next);
              found.forEach(
                  (partition, open) -> all.put(partition, next.get(partition).heldBy(open)));
              return all;
            });
  }

  /** See {@link HoldingTransactionReader#at}. */
  public Uni<Map<TopicPartition, HoldingTransaction>> holdingTransactions(
      Map<TopicPartition, Long> lastStableOffsets) {
    return loop.uni(() -> new HoldingTransactionReader(parts.calls()).at(lastStableOffsets));
  }

  /** Fails with {@link GofkaException.Refused} if the reset would skip anything but the target. */
  public Uni<PlannedReset> planSkip(String group, SkipTarget target) {
    return loop.uni(() -> new RecordSkips(parts, group, target).plan());
  }

  static GroupDetails requireCommittedOffsets(GroupDetails group) {
    if (group.type() == GroupDetails.Type.SHARE) {
      throw new GofkaException.Refused(
          "group "
              + group.name()
              + " is a share group: it commits no offsets, and gives up a failing record at its delivery limit",
          null);
    }
    return group;
  }

  /** A task of Streams names its partition in each input topic, also in a smaller topic. */
  private Future<?> removeMissing(Set<TopicPartition> assigned) {
    List<String> topics = assigned.stream().map(TopicPartition::topic).distinct().toList();
    return Future.all(topics.stream().map(topic -> removeMissing(assigned, topic)).toList());
  }

  private Future<?> removeMissing(Set<TopicPartition> assigned, String topic) {
    return parts
        .calls()
        .existing(topic)
        .map(found -> found.map(layout -> layout.partitions().size()).orElse(0))
        .map(count -> assigned.removeIf(it -> it.topic().equals(topic) && it.partition() >= count));
  }

  private Future<GroupSample> sample(GroupDetails group, Consumer<Fault> skipped) {
    Map<TopicPartition, String> owners = new HashMap<>();
    for (GroupDetails.Member member : group.members()) {
      member
          .assignment()
          .partitions()
          .forEach(
              it ->
                  owners.put(
                      new TopicPartition(it.topic(), it.partition()),
                      member.instanceId().orElse(member.id())));
    }
    Future<?> checked =
        group.type() == GroupDetails.Type.STREAMS
            ? removeMissing(owners.keySet())
            : Future.succeededFuture();
    return checked
        .compose(done -> parts.lags().committed(group.name()))
        .compose(
            found -> {
              Map<TopicPartition, Long> committed = new HashMap<>();
              owners.keySet().forEach(it -> committed.put(it, GroupSample.NOT_COMMITTED));
              found.forEach(
                  (it, offset) ->
                      committed.put(new TopicPartition(it.topic(), it.partition()), offset));
              return parts
                  .calls()
                  .ranges(committed.keySet(), false, skipped)
                  .map(
                      logs -> {
                        Map<TopicPartition, Offsets> measured = new HashMap<>();
                        logs.ends()
                            .forEach(
                                (it, end) ->
                                    measured.put(
                                        it,
                                        new Offsets(
                                            committed.get(it),
                                            logs.starts().get(it),
                                            end,
                                            owners.getOrDefault(it, ""))));
                        return new GroupSample(
                            !group.members().isEmpty(),
                            measured,
                            committed.size() - measured.size());
                      });
            });
  }
}
