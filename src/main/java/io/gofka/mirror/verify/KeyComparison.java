package io.gofka.mirror.verify;

import io.gofka.mirror.verify.Verification.Side;
import io.gofka.protocol.record.LogRecord;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Compares a hash of each key's last committed value in one partition. A tombstone equals no
 * record, because each side removes tombstones in its own time.
 *
 * <p>Covers a range of key hashes, and halves it whenever it has too many keys. The others need
 * further passes over the partition: see {@link #nextPass}.
 */
final class KeyComparison {
  private static final long NO_OFFSET = -1;
  private static final long NO_VALUE = 0;

  private record Hash(long high, long low) {}

  /** The last records of one key. */
  static final class Last {
    private long sourceOffset = NO_OFFSET;
    private long hereOffset = NO_OFFSET;
    private long sourceValue = NO_VALUE;
    private long hereValue = NO_VALUE;

    /** Of the later record. */
    long offset() {
      return Math.max(sourceOffset, hereOffset);
    }

    /** Whether this side has the later record. */
    boolean isAt(Side side) {
      return offset() == (side == Side.SOURCE ? sourceOffset : hereOffset);
    }

    /** The side without a value. */
    Optional<Side> missing() {
      return sourceValue == NO_VALUE
          ? Optional.of(Side.SOURCE)
          : Optional.of(Side.HERE).filter(side -> hereValue == NO_VALUE);
    }

    private boolean differs() {
      return sourceValue != hereValue;
    }
  }

  private final MessageDigest digest = sha256();
  private final Map<Hash, Last> keys = new HashMap<>();
  private final int maxKeys;
  private final long firstHash;
  private long lastHash;
  private long notCompared;

  /** The first pass. */
  KeyComparison(int maxKeys) {
    this(maxKeys, 0, Long.MAX_VALUE);
  }

  private KeyComparison(int maxKeys, long firstHash, long lastHash) {
    this.maxKeys = maxKeys;
    this.firstHash = firstHash;
    this.lastHash = lastHash;
  }

  /** A committed record of the range that both sides have; those of one side come in order. */
  void onRecord(Side side, LogRecord record) {
    Hash key = record.key().map(this::hash).orElse(null);
    if (key == null || key.high() < firstHash || key.high() > lastHash) {
      return; // Compaction removes records without a key.
    }
    Last last = keys.computeIfAbsent(key, unknown -> new Last());
    long value = record.value().map(bytes -> hash(bytes).low() | 1).orElse(NO_VALUE);
    if (side == Side.SOURCE) {
      last.sourceOffset = record.offset();
      last.sourceValue = value;
    } else {
      last.hereOffset = record.offset();
      last.hereValue = value;
    }
    while (keys.size() > maxKeys) {
      lastHash = firstHash + (lastHash - firstHash) / 2;
      keys.keySet().removeIf(each -> each.high() > lastHash);
    }
  }

  /**
   * A committed record after that range. If its side lacks the key's last record in the range,
   * compaction explains that. It never explains two values at the same offset.
   */
  void onNewerRecord(Side side, LogRecord record) {
    Hash key = record.key().map(this::hash).orElse(null);
    Last last = keys.get(key);
    if (last != null && last.differs() && !last.isAt(side)) {
      keys.remove(key);
      notCompared++;
    }
  }

  /** The one with the lowest offset. */
  Optional<Last> firstDifference() {
    return keys.values().stream().filter(Last::differs).min(Comparator.comparingLong(Last::offset));
  }

  long equalKeys() {
    return keys.values().stream()
        .filter(last -> !last.differs() && last.missing().isEmpty())
        .count();
  }

  long notCompared() {
    return notCompared;
  }

  /** For the next range of hashes, which is as wide as this one; empty after the last. */
  Optional<KeyComparison> nextPass() {
    return lastHash == Long.MAX_VALUE
        ? Optional.empty()
        : Optional.of(
            new KeyComparison(maxKeys, lastHash + 1, lastHash + 1 + (lastHash - firstHash)));
  }

  private Hash hash(ByteBuf bytes) {
    digest.update(bytes.nioBuffer());
    ByteBuffer hash = ByteBuffer.wrap(digest.digest());
    return new Hash(hash.getLong() & Long.MAX_VALUE, hash.getLong());
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every Java has SHA-256", impossible);
    }
  }
}
