package io.gofka.client.consume;

import io.gofka.client.ConsumerStatus;
import io.gofka.client.Position;
import io.gofka.client.RunningConsumer;
import io.gofka.client.TopicPartition;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.value.Place;
import io.gofka.client.value.Sentences;
import io.smallrye.mutiny.Uni;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** What a user has of a {@link Shell}; may be used from any thread. */
final class StartedConsumer implements RunningConsumer {
  private final ClientLoop loop;
  private final Shell shell;

  StartedConsumer(ClientLoop loop, Shell shell) {
    this.loop = loop;
    this.shell = shell;
  }

  @Override
  public ConsumerStatus status() {
    return shell.status();
  }

  @Override
  public void pause() {
    loop.run(shell::pause);
  }

  @Override
  public void pausePartitions(Collection<TopicPartition> partitions) {
    withAssigned("pausePartitions", partitions, ConsumerShell::pause);
  }

  @Override
  public void resume() {
    loop.run(shell::resume);
  }

  @Override
  public void resumePartitions(Collection<TopicPartition> partitions) {
    withAssigned("resumePartitions", partitions, ConsumerShell::resume);
  }

  @Override
  public void seek(Position position) {
    shell.seek(Place.of(position));
  }

  @Override
  public void seek(TopicPartition partition, Position position) {
    Place place = Place.of(position);
    withAssigned(
        "seek in a partition", List.of(partition), (member, own) -> member.seek(own, place));
  }

  private void withAssigned(
      String method,
      Collection<TopicPartition> partitions,
      BiConsumer<ConsumerShell, Set<io.gofka.common.TopicPartition>> action) {
    if (!(shell instanceof ConsumerShell member)) {
      throw new IllegalStateException(
          method + " needs group(name, position): the members of a queue own no partitions");
    }
    Set<TopicPartition> others = new HashSet<>(partitions);
    others.removeAll(member.status().partitions());
    if (!others.isEmpty()) {
      throw new IllegalStateException(
          method
              + " is refused, because this member doesn't have "
              + Sentences.list(others)
              + "; status().partitions() tells which it has");
    }
    var own =
        partitions.stream()
            .map(each -> new io.gofka.common.TopicPartition(each.topic(), each.partition()))
            .collect(Collectors.toSet());
    loop.run(() -> action.accept(member, own));
  }

  @Override
  public void close() {
    if (shell.closed().isComplete()) {
      return; // The event loop may be gone.
    }
    loop.context().runOnContext(v -> shell.close(Optional.empty(), Consumers.HANDLERS_MS));
    if (ClientLoop.mayWait() && !BlockingHandlers.isHandlerOf(shell)) {
      shell.closed().otherwiseEmpty().toCompletionStage().toCompletableFuture().join();
    }
  }

  @Override
  public Uni<Void> closed() {
    return Uni.createFrom()
        .emitter(
            emitter -> {
              Executor subscriber = loop.lateAnswers();
              shell
                  .closed()
                  .onComplete(
                      done -> subscriber.execute(() -> emitter.complete(null)),
                      cause -> subscriber.execute(() -> emitter.fail(cause)));
            });
  }
}
