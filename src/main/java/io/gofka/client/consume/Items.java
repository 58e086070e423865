package io.gofka.client.consume;

import io.gofka.client.consume.order.Task;
import io.gofka.client.value.CodecWaits;
import io.gofka.client.value.StoredRecord;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Makes what a handler gets of the records for one call. */
@FunctionalInterface
interface Items<T> {
  T of(List<StoredRecord> records);

  /** Done, or failed, when the codecs have the schemas for a task. */
  default CompletableFuture<?> prepare(Task task) {
    return CodecWaits.NONE;
  }

  default Items<T> preparedBy(Function<Task, CompletableFuture<?>> preparation) {
    return new Items<>() {
      @Override
      public T of(List<StoredRecord> records) {
        return Items.this.of(records);
      }

      @Override
      public CompletableFuture<?> prepare(Task task) {
        return preparation.apply(task);
      }
    };
  }
}
