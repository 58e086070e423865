package io.gofka.log.message;

import io.gofka.common.TopicIdPartition;
import io.gofka.platform.config.SchemaValidation;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordContent;
import io.gofka.protocol.record.RecordsRefusedException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The schema validation of a producer's batch, as a shard sees it. */
public interface ContentCheck {
  /** Begins checks, on any thread. */
  interface Factory {
    ContentCheck begin(TopicIdPartition partition, SchemaValidation settings, String clientId);
  }

  /**
   * @param refusal empty if the batch may be appended
   * @param onApplied runs when the verdict takes effect. It has no effect on a batch that is in the
   *     log already.
   */
  record Verdict(Optional<RecordsRefusedException> refusal, Runnable onApplied) {}

  /** Must have seen all records before {@link #judge}. */
  RecordContent.Observer observer();

  /**
   * Doesn't block. The verdict comes within a time limit, on any thread, and never as a failure.
   *
   * @param batch well-formed; it must stay readable until the verdict
   */
  CompletableFuture<Verdict> judge(RecordBatch batch);
}
