package io.gofka.coordinator.group.share;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.runtime.Step;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The reply to a question about several partitions. If the whole question fails, each partition
 * gets that error.
 */
record Answers<A>(Function<ErrorCode, A> whenFailed, BiConsumer<Step<GroupRecord>, A> then)
    implements Step.Reply<GroupRecord, A> {
  @Override
  public void answered(Step<GroupRecord> step, A answer) {
    then.accept(step, answer);
  }

  @Override
  public void failed(Step<GroupRecord> step, ErrorCode error) {
    then.accept(step, whenFailed.apply(error));
  }
}
