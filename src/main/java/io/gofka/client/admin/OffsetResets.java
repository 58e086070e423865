package io.gofka.client.admin;

import io.gofka.client.GofkaException;
import io.gofka.client.admin.FirstRecords.Range;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.fetch.OffsetLookup;
import io.gofka.client.value.Place;
import io.gofka.client.value.TimeAsOffset;
import io.gofka.common.Counts;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/** Plans offset resets, and carries them out. */
public final class OffsetResets {
  private final AdminCalls calls;
  private final GroupReader groups;
  private final ProgressReader progress;
  private final CommittedOffsets offsets;
  private final ShareOffsets shares;

  OffsetResets(
      AdminCalls calls,
      GroupReader groups,
      ProgressReader progress,
      CommittedOffsets offsets,
      ShareOffsets shares) {
    this.calls = calls;
    this.groups = groups;
    this.progress = progress;
    this.offsets = offsets;
    this.shares = shares;
  }

  public Future<PlannedReset> plan(String group, ResetTarget target) {
    String topic = target.topic();
    Place place = Place.of(target.to());
    OffsetLookup lookup = calls.offsets(true);
    return calls
        .topic(topic)
        .compose(
            layout -> {
              List<TopicPartition> chosen = partitions(layout, target.partition());
              return Future.all(
                      progress.of(group, true),
                      lookup.earliest(chosen),
                      lookup.find(chosen, place),
                      lookup.latest(chosen))
                  .compose(
                      found -> {
                        Map<TopicPartition, Long> targets = found.resultAt(2);
                        TimeAsOffset.refuse(place, targets.values());
                        GroupProgress planned = found.resultAt(0);
                        Map<TopicPartition, Long> committed = planned.positions(found.resultAt(3));
                        committed.keySet().retainAll(chosen);
                        ResetPreview preview =
                            new ResetPreview(
                                group,
                                topic,
                                place,
                                numbered(committed),
                                numbered(found.resultAt(1)),
                                numbered(targets));
                        return next(preview, numbered(found.resultAt(3)))
                            .map(time -> reset(layout, planned, preview, time));
                      });
            });
  }

  private static List<TopicPartition> partitions(TopicLayout topic, OptionalInt partition) {
    List<TopicPartition> all = topic.partitions().stream().map(PartitionLayout::partition).toList();
    if (partition.isEmpty()) {
      return all;
    }
    int number = partition.getAsInt();
    if (number < 0 || number >= all.size()) {
      throw new GofkaException.Refused(
          topic.name()
              + " has "
              + Counts.of(all.size(), "partition")
              + ", and none with number "
              + number,
          ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.toString());
    }
    return List.of(all.get(number));
  }

  private static Map<Integer, Long> numbered(Map<TopicPartition, Long> offsets) {
    Map<Integer, Long> numbered = new TreeMap<>();
    offsets.forEach((partition, offset) -> numbered.put(partition.partition(), offset));
    return numbered;
  }

  /** When the first record was written that the group reads then, where something changes. */
  private Future<Optional<Instant>> next(ResetPreview preview, Map<Integer, Long> ends) {
    boolean isNew = preview.committed().isEmpty();
    boolean back = preview.readAgain() > 0;
    List<Range> ranges = new ArrayList<>();
    preview
        .all()
        .filter(
            change -> isNew || (back ? change.to() < change.from() : change.to() > change.from()))
        .forEach(
            change -> {
              int number = change.partition().partition();
              if (change.to() < ends.get(number)) {
                TopicPartition partition = new TopicPartition(preview.topic(), number);
                ranges.add(new Range(partition, change.to(), ends.get(number)));
              }
            });
    return new RecordTimes(calls.cluster())
        .find(List.of(ranges))
        .map(
            found ->
                found.timesMs().values().stream()
                    .filter(ms -> ms >= 0)
                    .min(Long::compare)
                    .map(Instant::ofEpochMilli));
  }

  private PlannedReset reset(
      TopicLayout topic, GroupProgress planned, ResetPreview preview, Optional<Instant> next) {
    return new PlannedReset(
        preview.changes().toList(),
        preview.sentence(next),
        calls.cluster().loop().uni(() -> apply(topic, planned, preview)));
  }

  private Future<Void> apply(TopicLayout topic, GroupProgress planned, ResetPreview preview) {
    String group = preview.group();
    Future<Void> stopped = groups.requireNoMembers(group);
    return Future.all(calls.topic(topic.name()), progress.of(group, true))
        .compose(
            now -> {
              TopicLayout layout = now.resultAt(0);
              AdminCalls.requireSame(topic, layout);
              return stopped.compose(empty -> commit(layout, planned, preview, now.resultAt(1)));
            });
  }

  private Future<Void> commit(
      TopicLayout topic, GroupProgress planned, ResetPreview preview, GroupProgress current) {
    Map<Integer, Long> changed = new TreeMap<>();
    preview
        .targets()
        .forEach(
            (number, target) -> {
              var partition = new TopicPartition(topic.name(), number);
              Long now = current.offsets().get(partition);
              // A share group may have finished records after its start offset; a reset forgets
              // that.
              if (target.equals(now) && !current.isShareGroup()) {
                return; // Also after an attempt whose answer was lost.
              }
              if (!target.equals(now) && !Objects.equals(planned.offsets().get(partition), now)) {
                throw new GofkaException.Refused(
                    "group "
                        + preview.group()
                        + " has committed offsets in "
                        + topic.name()
                        + " since the preview; make a new one",
                    null);
              }
              changed.put(number, target);
            });
    if (changed.isEmpty()) {
      return Future.succeededFuture();
    }
    return current.isShareGroup()
        ? shares.alter(preview.group(), topic.name(), changed)
        : offsets.commit(preview.group(), topic, changed);
  }
}
