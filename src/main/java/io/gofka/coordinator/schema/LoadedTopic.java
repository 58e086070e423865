package io.gofka.coordinator.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.coordinator.schema.SchemaAddresses.Entry;
import io.gofka.coordinator.schema.SchemaAddresses.Excerpt;
import io.gofka.coordinator.schema.SchemaAddresses.Exchange;
import io.gofka.coordinator.schema.SchemaRecord.ConfigSet;
import io.gofka.coordinator.schema.SchemaRecord.IdRetired;
import io.gofka.coordinator.schema.SchemaRecord.ModeSet;
import io.gofka.coordinator.schema.SchemaRecord.SubjectCleared;
import io.gofka.coordinator.schema.SchemaRecord.SubjectDeleted;
import io.gofka.coordinator.schema.SchemaRecord.VersionRemoved;
import io.gofka.coordinator.schema.SchemaRecord.VersionSet;
import io.gofka.coordinator.schema.SchemaRecord.Written;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.protocol.record.LogRecord;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordReader;
import io.gofka.schema.RegistryException;
import io.gofka.schema.SubjectVersion;
import io.gofka.schema.Version;
import io.gofka.schema.Warning;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One {@code _schemas} as far as this broker has read it. For one thread at a time.
 *
 * <p>Gofka may write to an empty topic that it has created, and to a log that ends with its own
 * record {@link Written}. Any other record at the end shows that somebody else writes, even after
 * compaction has removed it. A mirrored topic becomes Gofka's with its promotion.
 */
final class LoadedTopic {
  /** In place of the id of a topic that doesn't exist. */
  static final UUID NO_TOPIC = new UUID(0, 0);

  static final String HAND_OVER =
      "Stop any other registry, mirror or producer, then hand the topic over:"
          + " 'gofka schemas take-over', or PUT /mode?force=true with {\"mode\":\"READWRITE\"}.";

  private static final int MAX_WARNINGS = 20;
  private static final int MAX_WARNED_VERSIONS = 1_000;

  private final UUID topicId;
  private final Subjects subjects;
  private final long maxBytes;
  private final Consumer<String> warnings;
  private final Set<SubjectVersion> warnedVersions = new HashSet<>();

  /** By Gofka's key, how other registries have spelled it. Each needs a tombstone of its own. */
  private final Map<String, Set<String>> spellings = new HashMap<>();

  /** Versions whose last record is ignored, because its id has another schema. */
  private final Set<SubjectVersion> ignored = new LinkedHashSet<>();

  /** A sentence for each kind of record that is skipped; one more than a review lists. */
  private final Set<String> skipped = new LinkedHashSet<>();

  private long otherBytes;
  private long offset;
  private int lastEpoch = -1;
  private int leaderEpoch = -1;
  private boolean loaded;
  private long ownEndOffset;
  private int numWarnings;
  private long awaitedChangeId;
  private boolean hasAwaitedChange;
  private Optional<MirroredTopicImage> mirrored = Optional.empty();

  /** What an excerpt has brought. */
  enum Progress {
    /** All that was committed is read. */
    AT_END,
    MORE,
    /**
     * Compaction may have removed a tombstone that wasn't read, or a record that was: the topic
     * must be loaded again.
     */
    GAP
  }

  /**
   * @param maxBytes of the heap, for changes. Twice as much is loaded.
   */
  LoadedTopic(UUID topicId, KnownIds known, long maxBytes, Consumer<String> warnings) {
    this.topicId = topicId;
    this.subjects = new Subjects(known);
    this.maxBytes = maxBytes;
    this.warnings = warnings;
  }

  /** Before the first read. Its creator may not have written to it yet. */
  void onCreatedByOthers() {
    ownEndOffset = -1;
  }

  /** Before each decision about a topic that a mirror has created. */
  void onMirrored(MirroredTopicImage state) {
    mirrored = Optional.of(state);
  }

  /** The mirror that keeps the topic read-only. */
  Optional<String> mirror() {
    return mirrored.filter(MirroredTopicImage::isReadOnly).map(MirroredTopicImage::mirror);
  }

  /**
   * Whether it is promoted, and has no record of this cluster's registry yet. Not with two schemas
   * for one id: the first change deletes one, which the user has to ask for.
   */
  boolean awaitsTakeOver() {
    return mirrored.isPresent() && mirror().isEmpty() && ownEndOffset <= 0 && ignored.isEmpty();
  }

  boolean isReadOnly() {
    return isWrittenByOthers() && !awaitsTakeOver();
  }

  UUID topicId() {
    return topicId;
  }

  Subjects subjects() {
    return subjects;
  }

  long offset() {
    return offset;
  }

  boolean isLoaded() {
    return loaded;
  }

  boolean isWrittenByOthers() {
    return ownEndOffset != offset;
  }

  boolean hasRoomFor(long bytes) {
    return subjects.heapBytes() + otherBytes + bytes <= maxBytes;
  }

  Exchange exchange(List<Entry> entries, int tries) {
    return new Exchange(topicId, offset, lastEpoch, leaderEpoch, entries, tries);
  }

  /** As for any reader of a compacted topic, the load must end within its delete.retention.ms. */
  Progress read(Excerpt excerpt) {
    if (!loaded && offset > 0 && leaderEpoch != excerpt.leaderEpoch()) {
      return Progress.GAP; // Each replica compacts on its own.
    }
    boolean wasOwn = loaded && offset > 0 && !isWrittenByOthers();
    leaderEpoch = excerpt.leaderEpoch();
    offset = Math.max(offset, excerpt.startOffset());
    ByteBuf bytes = excerpt.batches();
    int at = bytes.readerIndex();
    while (bytes.writerIndex() - at >= RecordBatch.HEADER_BYTES) {
      RecordBatch batch = new RecordBatch(bytes, at);
      if (batch.sizeInBytes() > bytes.writerIndex() - at) {
        break;
      }
      if (loaded && batch.nextOffset() - offset != batch.recordsCount()) {
        return Progress.GAP;
      }
      if (!batch.isControl()) {
        read(batch);
      }
      offset = batch.nextOffset();
      lastEpoch = batch.partitionLeaderEpoch();
      at += batch.sizeInBytes();
      // A change removes all that its broker ignores. So that broker has read other records.
      if (loaded && !isWrittenByOthers() && !ignored.isEmpty()) {
        return Progress.GAP;
      }
    }
    boolean atEnd = offset >= excerpt.endOffset();
    if (isWrittenByOthers() && (wasOwn || (!loaded && atEnd && ownEndOffset > 0))) {
      warnings.accept(
          "Somebody else has written to _schemas at offset %s, so the registry accepts no changes. %s"
              .formatted(ownEndOffset, HAND_OVER));
    }
    loaded |= atEnd;
    return atEnd ? Progress.AT_END : Progress.MORE;
  }

  private void read(RecordBatch batch) {
    try (RecordReader records = new RecordReader(batch)) {
      while (records.next()) {
        if (!hasRoomFor(-maxBytes)) {
          throw new RegistryException(
              RegistryException.STORE_FAILED,
              "The schemas in _schemas need more than %s MB of memory. Give this broker a larger heap."
                  .formatted((2 * maxBytes) >> 20));
        }
        LogRecord record = records.record();
        Entry entry =
            new Entry(
                record.key().map(key -> key.toString(UTF_8)).orElse(""),
                record.value().map(value -> value.toString(UTF_8)));
        try {
          SchemaRecordFormat.read(entry)
              .ifPresentOrElse(
                  read -> apply(read, entry, record.offset()),
                  () -> SchemaRecordFormat.loss(entry).ifPresent(this::noteSkipped));
        } catch (IllegalArgumentException unreadable) {
          warn(record.offset(), unreadable.getMessage());
          noteSkipped(
              "The record at offset %s of _schemas can't be read.".formatted(record.offset()));
          SchemaRecordFormat.id(entry).ifPresent(subjects.known()::raiseTo);
        }
      }
    }
  }

  private void apply(SchemaRecord record, Entry entry, long at) {
    boolean applied = subjects.apply(record);
    switch (record) {
      case Written written when written.topicId().equals(topicId) -> {
        ownEndOffset = at + 1;
        hasAwaitedChange |= written.changeId() == awaitedChangeId;
      }
      case VersionRemoved(SubjectVersion name) -> ignored.remove(name);
      case VersionSet(Version version) -> {
        SubjectVersion name = Subjects.name(version);
        if (applied) {
          ignored.remove(name);
        } else if (ignored.add(name)) {
          otherBytes += Subjects.ITEM_BYTES + entry.key().length();
          warn(at, "%s has the id %s of another schema".formatted(entry.key(), version.id()));
        }
      }
      case Written _, ConfigSet _, ModeSet _, SubjectDeleted _, SubjectCleared _, IdRetired _ -> {}
    }
    String key = SchemaRecordFormat.key(record);
    if (!key.equals(entry.key())
        && spellings.computeIfAbsent(key, own -> new TreeSet<>()).add(entry.key())) {
      otherBytes += Subjects.ITEM_BYTES + entry.key().length();
    }
  }

  private void noteSkipped(String sentence) {
    if (skipped.size() <= Review.MAX_WARNINGS) {
      skipped.add(sentence);
    }
  }

  /** What the topic has, and the registry lacks. */
  Stream<Warning> skipped() {
    return Stream.concat(
        skipped.stream().map(Warning::general),
        ignored.stream()
            .map(
                name ->
                    Warning.about(
                        name.subject(),
                        "Version %s has the id of another schema. The take-over deletes this version."
                            .formatted(name.version()))));
  }

  void warnOnce(Version about, String text) {
    if (warnedVersions.size() < MAX_WARNED_VERSIONS && warnedVersions.add(Subjects.name(about))) {
      warnings.accept(text.replaceAll("\\p{Cntrl}", " "));
    }
  }

  private void warn(long at, String why) {
    if (numWarnings++ < MAX_WARNINGS) {
      warnings.accept("The record at offset %s of _schemas is ignored: %s".formatted(at, why));
    }
  }

  /** The batch for a change, which {@link #hasChange} looks for from now on. */
  List<Entry> entries(List<SchemaRecord> change, long changeId) {
    List<SchemaRecord> records = new ArrayList<>();
    // After compaction, an ignored record could be the first with its id.
    for (SubjectVersion name : ignored) {
      records.add(new VersionRemoved(name));
      subjects.find(name).ifPresent(version -> records.add(new VersionSet(version)));
    }
    records.addAll(change);
    int highestId = subjects.known().highest();
    List<Entry> entries = new ArrayList<>();
    for (SchemaRecord record : records) {
      Entry entry = SchemaRecordFormat.write(record);
      if (entry.value().isEmpty()) {
        spellings
            .getOrDefault(entry.key(), Set.of())
            .forEach(key -> entries.add(new Entry(key, Optional.empty())));
      }
      entries.add(entry);
      highestId = Math.max(highestId, record instanceof VersionSet set ? set.version().id() : 0);
    }
    entries.add(SchemaRecordFormat.write(new Written(topicId, changeId, highestId)));
    awaitedChangeId = changeId;
    hasAwaitedChange = false;
    return entries;
  }

  /** Whether the latest {@link #entries} have been read from the log. */
  boolean hasChange() {
    return hasAwaitedChange;
  }
}
