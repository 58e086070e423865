package io.gofka.mirror.verify;

import io.gofka.client.Gofka;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.verify.KeyComparison.Last;
import io.gofka.mirror.verify.Verification.DifferentKey;
import io.gofka.mirror.verify.Verification.DifferentOffset;
import io.gofka.mirror.verify.Verification.EqualInPart;
import io.gofka.mirror.verify.Verification.EqualKeys;
import io.gofka.mirror.verify.Verification.EqualRecords;
import io.gofka.mirror.verify.Verification.Side;
import io.gofka.mirror.verify.Verification.Unreadable;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Compares topics of two clusters while they work, one partition after the other, up to the first
 * difference. Partitions and offsets that only one side has are left out; the source's are counted.
 * For one thread, which it blocks.
 */
public final class TopicVerifier implements AutoCloseable {
  /** About 60 MB. A partition with more keys is read several times. */
  private static final int MAX_KEYS = 500_000;

  /** Retention may delete the oldest records while they are read. */
  private static final int MAX_ATTEMPTS = 5;

  private static final long COPY_PAUSE_MS = 20;
  private static final int MAX_SHOWN_KEY_CHARS = 100;

  private final ClusterSide source;
  private final ClusterSide here;
  private final int maxKeys;

  /** The clients stay the caller's, who closes them after this. */
  public TopicVerifier(Gofka source, Gofka here) {
    this(source, here, MAX_KEYS);
  }

  TopicVerifier(Gofka source, Gofka here, int maxKeys) {
    this.source = new ClusterSide(Side.SOURCE, source);
    this.here = new ClusterSide(Side.HERE, here);
    this.maxKeys = maxKeys;
  }

  /**
   * Waits until the copy has all that the source's cleaner can have touched so far. Only then does
   * a comparison that follows show that no deletion was missed: it leaves out the offsets that
   * aren't here yet, and those behind a transaction whose marker was missed.
   */
  public boolean awaitCopy(String topic, long maxWaitMs) {
    long deadlineMs = Clock.SYSTEM.nowMs() + maxWaitMs;
    try {
      for (int i = source.partitions(topic) - 1; i >= 0; i--) {
        TopicPartition partition = new TopicPartition(topic, i);
        long end = source.end(partition, true);
        while (here.end(partition, true) < end) {
          if (Clock.SYSTEM.nowMs() >= deadlineMs) {
            return false;
          }
          here.pause(COPY_PAUSE_MS);
        }
      }
      return true;
    } catch (ClusterSide.Failure unreadable) {
      return false;
    }
  }

  /** Compares keys if the topic is compacted on either side, and else records. */
  public Verification verify(String topic) {
    try {
      int partitions = Math.min(source.partitions(topic), here.partitions(topic));
      boolean isCompacted = source.isCompacted(topic) || here.isCompacted(topic);
      long equal = 0;
      long notCompared = 0;
      for (int i = 0; i < partitions; i++) {
        Verification found = verify(new TopicPartition(topic, i), isCompacted);
        switch (found) {
          case EqualRecords records -> equal += records.records();
          case EqualKeys keys -> {
            equal += keys.keys();
            notCompared += keys.notCompared();
          }
          case EqualInPart _, DifferentOffset _, DifferentKey _, Unreadable _ -> {
            return found;
          }
        }
      }
      Verification all =
          isCompacted ? new EqualKeys(topic, equal, notCompared) : new EqualRecords(topic, equal);
      long lacking = lacking(topic, partitions);
      return lacking == 0 ? all : new EqualInPart(all, lacking);
    } catch (ClusterSide.Failure failure) {
      return new Unreadable(topic, failure.side, failure.reason);
    }
  }

  /** Counts the offsets that only the source has. */
  private long lacking(String topic, int commonPartitions) {
    long lacking = 0;
    for (int i = source.partitions(topic) - 1; i >= 0; i--) {
      TopicPartition partition = new TopicPartition(topic, i);
      long start = source.start(partition);
      long end = source.end(partition, false);
      lacking += end - start;
      if (i < commonPartitions) {
        long commonEnd = Math.min(end, here.end(partition, false));
        lacking -= Math.max(0, commonEnd - Math.max(start, here.start(partition)));
      }
    }
    return lacking;
  }

  private Verification verify(TopicPartition partition, boolean isCompacted) {
    for (int attempt = 1; ; attempt++) {
      long end = Math.min(source.end(partition, isCompacted), here.end(partition, isCompacted));
      long start = Math.max(source.start(partition), here.start(partition));
      try {
        return isCompacted
            ? compareKeys(partition, start, end)
            : new BatchComparison(partition, start, end)
                .compare(
                    source.batches(partition, start, end, false),
                    here.batches(partition, start, end, false));
      } catch (ClusterSide.Failure failure) {
        if (attempt == MAX_ATTEMPTS
            || !failure
                .reason
                .code()
                .equals(Optional.of(ErrorCode.OFFSET_OUT_OF_RANGE.toString()))) {
          throw failure;
        }
      }
    }
  }

  private Verification compareKeys(TopicPartition partition, long start, long end) {
    long equal = 0;
    long notCompared = 0;
    Optional<KeyComparison> pass = Optional.of(new KeyComparison(maxKeys));
    while (pass.isPresent()) {
      KeyComparison keys = pass.get();
      source.read(partition, start, end, keys::onRecord);
      here.read(partition, start, end, keys::onRecord);
      for (ClusterSide side : List.of(source, here)) {
        if (keys.firstDifference().isPresent()) {
          side.read(partition, end, side.end(partition, true), keys::onNewerRecord);
        }
      }
      Optional<Last> different = keys.firstDifference();
      if (different.isPresent()) {
        return describe(partition, different.get());
      }
      equal += keys.equalKeys();
      notCompared += keys.notCompared();
      pass = keys.nextPass();
    }
    return new EqualKeys(partition.topic(), equal, notCompared);
  }

  /** Only the key's hash is known, so its record is read again. */
  private DifferentKey describe(TopicPartition partition, Last last) {
    List<ByteBuf> keys = new ArrayList<>();
    (last.isAt(Side.HERE) ? here : source)
        .read(
            partition,
            last.offset(),
            last.offset() + 1,
            (side, record) -> record.key().ifPresent(keys::add));
    return new DifferentKey(
        partition,
        last.offset(),
        keys.stream().findFirst().map(TopicVerifier::text),
        last.missing());
  }

  private static String text(ByteBuf key) {
    String text = key.toString(StandardCharsets.UTF_8);
    boolean isText =
        ByteBufUtil.isText(key, StandardCharsets.UTF_8)
            && text.chars().noneMatch(Character::isISOControl);
    String shown = isText ? '"' + text + '"' : "0x" + ByteBufUtil.hexDump(key);
    return shown.codePointCount(0, shown.length()) <= MAX_SHOWN_KEY_CHARS
        ? shown
        : shown.substring(0, shown.offsetByCodePoints(0, MAX_SHOWN_KEY_CHARS)) + "…";
  }

  @Override
  public void close() {
    try {
      source.close();
    } finally {
      here.close();
    }
  }
}
