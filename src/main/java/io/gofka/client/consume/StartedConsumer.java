package io.gofka.client.consume;

import io.gofka.client.ConsumerStatus;
import io.gofka.client.Position;
import io.gofka.client.RunningConsumer;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.value.Place;
import io.smallrye.mutiny.Uni;
import java.util.Optional;
import java.util.concurrent.Executor;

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
  public void resume() {
    loop.run(shell::resume);
  }

  @Override
  public void seek(Position position) {
    shell.seek(Place.of(position));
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
