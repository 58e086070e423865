package io.gofka.streams.instance;

import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.access.ClusterAccess.LogEnds;
import io.gofka.streams.status.OutputTimes;
import io.gofka.streams.status.TimeReader;
import io.gofka.streams.status.TimeRecords;
import io.gofka.streams.task.InputBounds;
import io.gofka.streams.task.InputOffset;
import io.gofka.streams.task.OutputTime;
import io.gofka.streams.task.TimeHeader;
import io.gofka.streams.task.TopicTimes;
import io.gofka.streams.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The applications that write this application's inputs. An instance learns of a writer from a
 * {@link TimeHeader}, and notes it in {@code APP.streams} for the other instances and for the next
 * start. Deleting the note ends the wait for that writer.
 */
final class Writers {
  /** Notes also bring floors to the partitions that get no records. */
  private static final long NOTE_EVERY_MS = 10_000;

  private static final long ASK_FOR_OFFSETS_EVERY_MS = 5_000;

  /** For the note of an instance that has just read a header. */
  private static final long NOTE_ARRIVES_MS = 3_000;

  private static final class Writer {
    final String topic;
    final String application;
    final WriterStatus status;
    OutputTime time = OutputTime.NONE;
    List<String> upstream = List.of();

    /** By the wall clock: when an instance last read a header. */
    long heardAtMs;

    long noteAtMs = Long.MIN_VALUE;
    boolean hasNews;
    boolean isNoted;
    boolean isTrailed;
    boolean isCycle;

    /** While it is overdue, and the input may still have unread headers; else {@code null}. */
    Scope checking;

    Writer(String topic, String application, WriterStatus status) {
      this.topic = topic;
      this.application = application;
      this.status = status;
    }
  }

  private final Scope scope;
  private final ClusterAccess access;
  private final Topics topics;
  private final Topology topology;
  private final Warnings warnings;
  private final StatusFeed own;
  private final TimeRecords records;
  private final Readers readers;
  private final List<Writer> all = new ArrayList<>();
  private final Map<String, WriterStatus> statuses = new TreeMap<>();

  Writers(Scope scope, ClusterAccess access, Topics topics, Warnings warnings, StatusFeed own) {
    this.scope = scope;
    this.access = access;
    this.topics = topics;
    this.topology = topics.layout().topology();
    this.warnings = warnings;
    this.own = own;
    this.records = new TimeRecords(topology.name());
    this.readers = new Readers(scope, access);
  }

  /** Returns whether {@link #counted} has changed. */
  boolean onHeader(String topic, TimeHeader header) {
    int before = all.size();
    Writer writer = find(topic, header.application());
    if (writer == null) {
      return false;
    }
    boolean isChanged = all.size() > before || writer.isTrailed;
    take(writer, header, scope.now().timestampMs());
    writer.hasNews = true;
    maybeNote(writer);
    return isChanged;
  }

  /** The application's own topic has new records. */
  void onNotes() {
    for (String topic : topology.inputsWithTime()) {
      for (TimeReader.Note note : own.read().notes(topic).values()) {
        Writer writer = find(topic, note.header().application());
        if (writer != null) {
          writer.isNoted = true;
          take(writer, note.header(), note.timestampMs());
        }
      }
    }
  }

  /** Adds a writer that is new; {@code null} if it doesn't count. */
  private Writer find(String topic, String application) {
    int others = 0;
    for (Writer writer : all) {
      if (writer.topic.equals(topic) && writer.application.equals(application)) {
        return writer;
      }
      others += writer.topic.equals(topic) ? 1 : 0;
    }
    if (topology.time().ignoredWriters().contains(application)) {
      return null;
    }
    if (others >= TimeReader.MAX_WRITERS) {
      warnings.warn(
          Writers.class,
          "More than %s applications write %s. No window waits for %s, so its records can be late: give it a topic of its own"
              .formatted(TimeReader.MAX_WRITERS, topic, application),
          Optional.empty());
      return null;
    }
    Writer added =
        new Writer(topic, application, statuses.computeIfAbsent(application, this::open));
    all.add(added);
    return added;
  }

  private WriterStatus open(String application) {
    long waitMs = topology.time().writerWaitMs();
    var status = new WriterStatus(application, waitMs, scope, access, readers, warnings::warnNow);
    status.look();
    return status;
  }

  private void take(Writer writer, TimeHeader header, long heardAtMs) {
    writer.time = writer.time.max(OutputTime.at(header.floorMs()));
    if (heardAtMs > writer.heardAtMs) {
      writer.heardAtMs = heardAtMs;
      writer.upstream = header.upstream();
      writer.isTrailed = false;
    }
  }

  private void maybeNote(Writer writer) {
    if (writer.hasNews && scope.now().nowMs() >= writer.noteAtMs) {
      writer.hasNews = false;
      writer.noteAtMs = Long.MAX_VALUE;
      var header = new TimeHeader(writer.application, writer.time.timeMs(), writer.upstream);
      EncodedRecord note = records.writer(writer.topic, header, scope.now().timestampMs());
      scope.ask(
          () -> access.send(List.of(note)),
          sent -> {
            writer.isNoted = true;
            writer.noteAtMs = scope.now().nowMs() + NOTE_EVERY_MS;
          });
    }
  }

  /** Until then nothing may be committed: a task's next owner would not read the header again. */
  boolean areNoted() {
    for (int i = 0; i < all.size(); i++) {
      if (!all.get(i).isNoted) {
        return false;
      }
    }
    return true;
  }

  /** To be called about once a second. */
  void onTick() {
    for (Writer writer : List.copyOf(all)) {
      boolean isDeleted =
          writer.isNoted
              && own.isCurrent()
              && !own.read().notes(writer.topic).containsKey(writer.application);
      if (isDeleted && scope.now().timestampMs() - writer.heardAtMs >= TopicTimes.QUIET_MS) {
        remove(writer);
      } else {
        writer.hasNews |= isDeleted; // Another instance has given it up just as it returned.
        writer.status.times().ifPresent(times -> takePublished(writer, times));
        maybeNote(writer);
        findCycle(writer);
        watch(writer);
      }
    }
  }

  private static void takePublished(Writer writer, OutputTimes times) {
    writer.time = writer.time.max(times.floor(writer.topic).orElse(OutputTime.NONE));
    writer.upstream = times.upstream(writer.topic).orElse(writer.upstream);
  }

  private void remove(Writer writer) {
    all.remove(writer);
    stopChecking(writer);
    if (all.stream().noneMatch(other -> other.application.equals(writer.application))) {
      statuses.remove(writer.application).end();
    }
  }

  /** In a cycle, each application would wait for its own time. */
  private void findCycle(Writer writer) {
    boolean isOwn = writer.application.equals(topology.name());
    boolean isCycle =
        Stream.concat(writer.upstream.stream(), Stream.of(writer.topic).filter(any -> isOwn))
            .anyMatch(output -> topology.outputs().dependsOn(output, writer.topic));
    if (isCycle && !writer.isCycle && topology.timedInputs().contains(writer.topic)) {
      warnings.warnNow(
          "%s computes the input %s from this application's own output. No window waits for %1$s there, so give that input enough grace"
              .formatted(writer.application, writer.topic));
    }
    writer.isCycle = isCycle;
  }

  private void watch(Writer writer) {
    long timestampMs = scope.now().timestampMs();
    boolean isToTrail = timestampMs >= writer.status.trailedAtMs(writer.heardAtMs);
    writer.isTrailed &= isToTrail;
    boolean isOverdue = isGone(writer) || (isToTrail && !writer.isTrailed);
    if (!isOverdue || !own.isSteady() || !writer.status.isCertain()) {
      stopChecking(writer);
    } else if (writer.checking == null) {
      writer.checking = scope.inner();
      List<TopicPartition> partitions = topics.partitionsOf(List.of(writer.topic));
      writer.checking.ask(() -> access.ends(partitions), ends -> awaitOffsets(writer, ends));
    }
  }

  private boolean isGone(Writer writer) {
    return scope.now().timestampMs() >= writer.status.goneAtMs(writer.topic, writer.heardAtMs);
  }

  /** A task that is behind or stuck has yet to read the writer's last headers. */
  private void awaitOffsets(Writer writer, Map<TopicPartition, LogEnds> ends) {
    writer.checking.ask(
        () -> access.recentOffsets(ends.keySet()),
        offsets -> {
          if (ends.keySet().stream().allMatch(each -> isRead(ends.get(each), offsets.get(each)))) {
            writer.checking.later(NOTE_ARRIVES_MS, () -> onSilent(writer));
          } else {
            writer.checking.later(ASK_FOR_OFFSETS_EVERY_MS, () -> awaitOffsets(writer, ends));
          }
        });
  }

  private static boolean isRead(LogEnds log, InputOffset committed) {
    return (committed == null ? log.logStartOffset() : committed.offset()) >= log.highWatermark();
  }

  private void onSilent(Writer writer) {
    long timestampMs = scope.now().timestampMs();
    if (isGone(writer)) {
      EncodedRecord gone = records.writerGone(writer.topic, writer.application, timestampMs);
      writer.checking.ask(() -> access.send(List.of(gone)), sent -> stopChecking(writer));
    } else {
      writer.isTrailed = timestampMs >= writer.status.trailedAtMs(writer.heardAtMs);
      stopChecking(writer);
    }
  }

  private static void stopChecking(Writer writer) {
    if (writer.checking != null) {
      writer.checking.end();
      writer.checking = null;
    }
  }

  /** See {@link InputBounds#writers}. */
  Map<String, List<InputBounds.Writer>> counted() {
    Map<String, List<InputBounds.Writer>> counted = new TreeMap<>();
    for (Writer writer : all) {
      if (!writer.isCycle) {
        String outlook = writer.status.outlook(writer.topic, writer.heardAtMs);
        counted
            .computeIfAbsent(writer.topic, any -> new ArrayList<>())
            .add(new InputBounds.Writer(writer.application, writer.isTrailed, outlook));
      }
    }
    return counted;
  }

  /** By topic and writer. */
  Map<String, Map<String, OutputTime>> times() {
    Map<String, Map<String, OutputTime>> times = new TreeMap<>();
    for (Writer writer : all) {
      if (!writer.isCycle) {
        times
            .computeIfAbsent(writer.topic, any -> new TreeMap<>())
            .put(writer.application, writer.time);
      }
    }
    return times;
  }

  /** See {@link TimeHeader#upstream}. */
  List<String> upstreamOf(String output) {
    return all.stream()
        .filter(writer -> topology.outputs().dependsOn(output, writer.topic))
        .flatMap(writer -> Stream.concat(Stream.of(writer.topic), writer.upstream.stream()))
        .distinct()
        .sorted()
        .limit(TimeHeader.MAX_UPSTREAM)
        .toList();
  }
}
