package io.gofka.protocol.record;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.record.RecordsRefusedException.Fault;
import io.gofka.protocol.record.compression.Codec;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a producer's batch may be appended to a topic. Every consumer must be able to
 * read what is accepted, so the header and each record are checked, including compressed ones. Some
 * widely used clients write a wrong {@code maxTimestamp} or wrong offsets within the batch: these
 * are corrected ({@link RecordBatch#correct}, {@link Recompressor}). Everything else is refused.
 */
public final class BatchValidator {
  /** Maximum number of invalid records reported to the producer. */
  public static final int MAX_FAULTS = 100;

  private BatchValidator() {}

  /**
   * The one batch that a producer may send for a partition.
   *
   * @throws RecordsRefusedException CORRUPT_MESSAGE when its size or magic is impossible,
   *     INVALID_RECORD when it is not exactly one whole batch of magic 2
   */
  public static RecordBatch singleBatch(ByteBuf records) throws RecordsRefusedException {
    RecordBatch batch = firstBatch(records);
    int trailing = records.readableBytes() - batch.sizeInBytes();
    if (trailing > 0) {
      throw refused(
          ErrorCode.INVALID_RECORD,
          "exactly one record batch is allowed for a partition, " + trailing + " bytes follow it");
    }
    return batch;
  }

  /** As {@link #singleBatch}, but other bytes may follow the batch. */
  public static RecordBatch firstBatch(ByteBuf records) throws RecordsRefusedException {
    // Not CORRUPT_MESSAGE, after which a producer sends the same bytes again.
    return first(records, ErrorCode.INVALID_RECORD);
  }

  /**
   * Several consecutive batches, as coordinators write them.
   *
   * @throws RecordsRefusedException as {@link #singleBatch}, but CORRUPT_MESSAGE for an incomplete
   *     batch
   */
  public static List<RecordBatch> batches(ByteBuf records) throws RecordsRefusedException {
    List<RecordBatch> batches = new ArrayList<>();
    ByteBuf rest = records.slice();
    do {
      RecordBatch batch = first(rest, ErrorCode.CORRUPT_MESSAGE);
      rest.skipBytes(batch.sizeInBytes());
      int start = records.readerIndex() + batch.start();
      batches.add(new RecordBatch(records, start));
    } while (rest.isReadable());
    return batches;
  }

  private static RecordBatch first(ByteBuf records, ErrorCode ifIncomplete)
      throws RecordsRefusedException {
    int available = records.readableBytes();
    if (available == 0) {
      throw refused(
          ErrorCode.INVALID_RECORD, "at least one record batch is needed for a partition");
    }
    if (available <= RecordBatch.MAGIC_AT) {
      throw refused(ifIncomplete, "a record batch can't have only " + available + " bytes");
    }
    RecordBatch batch = new RecordBatch(records, records.readerIndex());
    byte magic = batch.magic();
    if (magic == 0 || magic == 1) {
      throw refused(ErrorCode.INVALID_RECORD, "magic " + magic + " is not supported, only 2 is");
    }
    if (magic != RecordBatch.MAGIC) {
      throw refused(ErrorCode.CORRUPT_MESSAGE, "invalid magic " + magic);
    }
    long size =
        RecordBatch.LOG_OVERHEAD_BYTES
            + (long) records.getInt(records.readerIndex() + RecordBatch.LENGTH_AT);
    if (size < RecordBatch.HEADER_BYTES || size > available) {
      throw refused(
          size < RecordBatch.HEADER_BYTES ? ErrorCode.CORRUPT_MESSAGE : ifIncomplete,
          "the record batch should have " + size + " bytes, but " + available + " were sent");
    }
    return batch;
  }

  /**
   * Checks the header.
   *
   * @throws RecordsRefusedException MESSAGE_TOO_LARGE, CORRUPT_MESSAGE, INVALID_RECORD,
   *     INVALID_TIMESTAMP, UNSUPPORTED_COMPRESSION_TYPE
   */
  public static void checkHeader(RecordBatch batch, RecordRules rules)
      throws RecordsRefusedException {
    if (batch.baseOffset() != 0) {
      throw refused(
          ErrorCode.INVALID_RECORD,
          "the base offset of a producer's batch must be 0, not " + batch.baseOffset());
    }
    checkSize(batch, rules);
    if (!batch.crcMatches()) {
      throw refused(
          ErrorCode.CORRUPT_MESSAGE,
          "the record batch's CRC is " + batch.computedCrc() + ", its header says " + batch.crc());
    }

    checkCounts(batch);
    if (batch.isControl()) {
      throw refused(ErrorCode.INVALID_RECORD, "clients may not write control records");
    }
    if (batch.hasProducerId() && (batch.baseSequence() < 0 || batch.producerEpoch() < 0)) {
      throw refused(
          ErrorCode.INVALID_RECORD,
          "producer "
              + batch.producerId()
              + " sends epoch "
              + batch.producerEpoch()
              + " and sequence "
              + batch.baseSequence());
    }
    if (batch.codec().isEmpty()) {
      throw refused(
          ErrorCode.UNSUPPORTED_COMPRESSION_TYPE,
          "codec " + (batch.attributes() & RecordBatch.CODEC_MASK));
    }
    checkLibrary(batch.codec().get());
    if (rules.compression().isPresent()) {
      checkLibrary(rules.compression().get().codec());
    }
    checkTimestampType(batch, rules);
  }

  private static void checkLibrary(Codec codec) throws RecordsRefusedException {
    if (codec != Codec.NONE && codec.missingLibrary().isPresent()) {
      throw refused(
          ErrorCode.UNSUPPORTED_COMPRESSION_TYPE,
          codec.configName()
              + " needs "
              + codec.missingLibrary().get()
              + " on the class path of the broker");
    }
    if (codec != Codec.NONE && codec.waitsForFileDescriptors()) {
      // No refusal of the records: the producer sends them again, before its later batches.
      throw new ApiException(
          ErrorCode.KAFKA_STORAGE_ERROR,
          "the broker has too many open files to load the library of " + codec.configName());
    }
    if (codec != Codec.NONE && codec.nativeFailure().isPresent()) {
      throw refused(
          ErrorCode.UNSUPPORTED_COMPRESSION_TYPE,
          "the broker can't load the native library of %s; its java.io.tmpdir must be writable, have free space and allow execution"
              .formatted(codec.configName()));
    }
  }

  /** Whether the topic stores batches with another codec than this one's. */
  public static boolean needsRecompression(RecordBatch batch, RecordRules rules) {
    return rules.compression().isPresent()
        && rules.compression().get().codec() != batch.codec().orElse(Codec.NONE);
  }

  /**
   * Checks each record. Only reads the batch, so it may run on any thread.
   *
   * @param nowMs wall clock
   * @throws RecordsRefusedException INVALID_RECORD or INVALID_TIMESTAMP with the invalid records
   */
  public static CheckedRecords checkRecords(RecordBatch batch, RecordRules rules, long nowMs)
      throws RecordsRefusedException {
    return checkRecords(batch, rules, nowMs, Optional.empty());
  }

  /** The same with an observer, which so needn't inflate the records again. */
  public static CheckedRecords checkRecords(
      RecordBatch batch, RecordRules rules, long nowMs, Optional<RecordContent.Observer> observer)
      throws RecordsRefusedException {
    try {
      return checkRecords(batch, RecordBytes.of(batch), rules, nowMs, observer);
    } catch (IOException broken) {
      throw refused(ErrorCode.INVALID_RECORD, broken.getMessage());
    }
  }

  /**
   * The same with a limit for the amount of work.
   *
   * @return empty when compressed records inflate to more than {@code maxInflatedBytes}
   */
  public static Optional<CheckedRecords> checkRecords(
      RecordBatch batch,
      RecordRules rules,
      long nowMs,
      long maxInflatedBytes,
      Optional<RecordContent.Observer> observer)
      throws RecordsRefusedException {
    try {
      RecordBytes bytes = RecordBytes.of(batch, maxInflatedBytes);
      return Optional.of(checkRecords(batch, bytes, rules, nowMs, observer));
    } catch (InflateLimitException tooLarge) {
      return Optional.empty();
    } catch (IOException broken) {
      throw refused(ErrorCode.INVALID_RECORD, broken.getMessage());
    }
  }

  private static CheckedRecords checkRecords(
      RecordBatch batch,
      RecordBytes bytes,
      RecordRules rules,
      long nowMs,
      Optional<RecordContent.Observer> observer)
      throws RecordsRefusedException, InflateLimitException {
    var faults = new Faults();
    boolean createTime = rules.timestampType() == TimestampType.CREATE_TIME;
    boolean inOrder = true;
    long maxTimestampMs = RecordBatch.NO_TIMESTAMP;
    int maxRecordBytes = batch.isCompressed() ? rules.maxDecompressedBytes() : Integer.MAX_VALUE;
    try (RecordReader reader = new RecordReader(batch, bytes, maxRecordBytes)) {
      while (!faults.areEnough() && advance(reader, observer)) {
        long timestampMs = reader.timestampMs();
        maxTimestampMs = Math.max(maxTimestampMs, timestampMs);
        inOrder &= reader.offsetDelta() == reader.index();
        if (rules.keysRequired() && !reader.hasKey()) {
          faults.add(
              ErrorCode.INVALID_RECORD,
              reader.index(),
              "Compacted topic cannot accept message without key: give each record a key");
        } else if (createTime && outOfRange(timestampMs, rules, nowMs)) {
          faults.add(
              ErrorCode.INVALID_TIMESTAMP,
              reader.index(),
              describeRange(timestampMs, rules, nowMs));
        }
      }
    }
    faults.check();
    return new CheckedRecords(maxTimestampMs, inOrder);
  }

  private static boolean advance(RecordReader reader, Optional<RecordContent.Observer> observer)
      throws RecordsRefusedException, InflateLimitException {
    try {
      boolean found = reader.advance();
      if (found && observer.isPresent()) {
        reader.fill(observer.get().content());
        observer.get().onRecord();
      }
      return found;
    } catch (InflateLimitException tooLarge) {
      throw tooLarge;
    } catch (IOException broken) {
      String message = "record " + reader.index() + " can't be read: " + broken.getMessage();
      throw new RecordsRefusedException(
          ErrorCode.INVALID_RECORD, message, List.of(new Fault(reader.index(), message)));
    }
  }

  /** The records that violate the topic's rules, up to the maximum reported. */
  private static final class Faults {
    private List<Fault> faults = List.of();
    private ErrorCode error = ErrorCode.NONE;
    private String message = "";

    void add(ErrorCode found, int index, String why) {
      if (faults.isEmpty()) {
        faults = new ArrayList<>();
      }
      faults.add(new Fault(index, why));
      if (error == ErrorCode.NONE
          || (found == ErrorCode.INVALID_TIMESTAMP && error != ErrorCode.INVALID_TIMESTAMP)) {
        error = found; // An invalid timestamp determines the error code, as in Kafka.
        message = why;
      }
    }

    boolean areEnough() {
      return faults.size() == MAX_FAULTS;
    }

    void check() throws RecordsRefusedException {
      if (!faults.isEmpty()) {
        throw new RecordsRefusedException(error, message, faults);
      }
    }
  }

  /** Checks the size that the batch would have on disk. */
  public static void checkSize(RecordBatch batch, RecordRules rules)
      throws RecordsRefusedException {
    if (batch.sizeInBytes() > rules.maxMessageBytes()) {
      throw refused(
          ErrorCode.MESSAGE_TOO_LARGE,
          "the record batch has "
              + batch.sizeInBytes()
              + " bytes, the topic's max.message.bytes is "
              + rules.maxMessageBytes());
    }
  }

  private static void checkCounts(RecordBatch batch) throws RecordsRefusedException {
    int count = batch.recordsCount();
    if (count <= 0 || count - 1 != batch.lastOffsetDelta()) {
      throw refused(
          ErrorCode.INVALID_RECORD,
          "the record batch states "
              + count
              + " records and a last offset delta of "
              + batch.lastOffsetDelta());
    }
  }

  private static void checkTimestampType(RecordBatch batch, RecordRules rules)
      throws RecordsRefusedException {
    if (rules.timestampType() == TimestampType.CREATE_TIME
        && batch.timestampType() == TimestampType.LOG_APPEND_TIME) {
      throw refused(
          ErrorCode.INVALID_TIMESTAMP, "a producer can't send a batch with log append time");
    }
  }

  private static boolean outOfRange(long timestampMs, RecordRules rules, long nowMs) {
    return timestampMs != RecordBatch.NO_TIMESTAMP
        && (nowMs - timestampMs > rules.timestampBeforeMaxMs()
            || timestampMs - nowMs > rules.timestampAfterMaxMs());
  }

  private static String describeRange(long timestampMs, RecordRules rules, long nowMs) {
    return "Timestamp "
        + timestampMs
        + " of message is out of range: it is more than "
        + rules.timestampBeforeMaxMs()
        + " ms before or "
        + rules.timestampAfterMaxMs()
        + " ms after the broker's "
        + nowMs
        + "; see the topic's message.timestamp.before.max.ms and message.timestamp.after.max.ms";
  }

  private static RecordsRefusedException refused(ErrorCode error, String message) {
    return new RecordsRefusedException(error, message);
  }
}
