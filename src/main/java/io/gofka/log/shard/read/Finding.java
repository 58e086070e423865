package io.gofka.log.shard.read;

import io.gofka.common.ErrorCode;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.log.message.ReadRecords.Form;
import io.gofka.log.message.ReadRemote;
import io.gofka.log.message.ReadResult;
import io.gofka.log.message.ReadResult.AbortedTransaction;
import io.gofka.log.segment.LogSlice;
import java.util.List;

/**
 * What one attempt of a read has found for one partition. Valid only in the turn of that attempt.
 */
sealed interface Finding {
  /** The size of the records. */
  default int length() {
    return 0;
  }

  /** The bytes that count towards the read's minimum. */
  default int countedBytes() {
    return 0;
  }

  default List<AbortedTransaction> aborted() {
    return List.of();
  }

  default ErrorCode error() {
    return ErrorCode.NONE;
  }

  /** Whether the read has to be answered without waiting. */
  default boolean isConclusive(Form form) {
    return true;
  }

  /** Records in a segment, or none yet. */
  record Local(LogSlice slice, int countedBytes, List<AbortedTransaction> aborted)
      implements Finding {
    @Override
    public int length() {
      return slice.length();
    }

    @Override
    public boolean isConclusive(Form form) {
      return false;
    }
  }

  /** Records from the bucket, or none yet. */
  record Remote(ReadRemote.Result found, int countedBytes) implements Finding {
    /**
     * Records from the bucket are enough for any minimum: their reader is far behind. That holds
     * also if none fits, because the response is full then.
     */
    static Remote within(ReadRemote.Result cached, int budget, boolean atLeastOneBatch) {
      return new Remote(
          cached.within(budget, atLeastOneBatch),
          cached.records().isReadable() ? ReadResult.ENOUGH : 0);
    }

    @Override
    public int length() {
      return found.records().readableBytes();
    }

    @Override
    public List<AbortedTransaction> aborted() {
      return found.aborted();
    }

    @Override
    public ErrorCode error() {
      return found.failure().isPresent() ? ErrorCode.KAFKA_STORAGE_ERROR : ErrorCode.NONE;
    }

    /**
     * A failure of the bucket doesn't end a fetch: its client would ask again without a pause, for
     * as long as the outage lasts.
     */
    @Override
    public boolean isConclusive(Form form) {
      return found.failure().isPresent() && form == Form.BUFFER;
    }
  }

  /** The reader has to truncate its log at {@code end}. */
  record Diverged(OffsetAndEpoch end) implements Finding {}

  /** The client should read from another replica. */
  record Elsewhere(int replicaId) implements Finding {}

  record Failed(ErrorCode error) implements Finding {
    static final Failed UNREADABLE = new Failed(ErrorCode.KAFKA_STORAGE_ERROR);
  }
}
