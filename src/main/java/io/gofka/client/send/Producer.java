package io.gofka.client.send;

import io.gofka.client.NewRecord;
import io.gofka.client.SentRecord;
import io.gofka.client.connection.Cluster;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.TopicPartition;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Sends records. May be used from any thread. */
public final class Producer {
  private final ProducerShell shell;
  private final Consumer<QueuedRecord> target;
  private final UnwatchedSends unwatched;

  public Producer(Cluster cluster, SendSettings settings) {
    this.shell = new ProducerShell(cluster, settings);
    this.target = shell::add;
    this.unwatched = new UnwatchedSends(shell);
  }

  /** As {@link io.gofka.client.Sender#send}. */
  public Uni<SentRecord> send(NewRecord record) {
    return new SendUni(shell, RecordToSend.of(record), target);
  }

  /** As {@link io.gofka.client.Sender#sendAll}. */
  public Multi<SentRecord> sendAll(Multi<NewRecord> records) {
    return new SendAllMulti(shell, records, target);
  }

  /**
   * Sends records in their order, however many they are. Only on the client's event loop.
   *
   * @return the offset of the last record in each partition; -1 when the broker has forgotten it
   */
  public Future<Map<TopicPartition, Long>> sendList(List<EncodedRecord> records) {
    return ListSend.send(shell, records, target);
  }

  /** As {@link io.gofka.client.Gofka#sendAndForget}. */
  public void sendAndForget(NewRecord record) {
    unwatched.send(RecordToSend.of(record));
  }

  /** Sends what is buffered, for so long at most, and closes the connections. */
  public Future<Void> close(long timeoutMs) {
    Promise<Void> closed = Promise.promise();
    shell.deliver(shell.loopContext(), () -> shell.close(timeoutMs).onComplete(closed));
    return closed.future();
  }
}
