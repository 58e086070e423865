package io.gofka.client.consume;

import io.gofka.client.Position;
import io.gofka.client.RunningConsumer;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.value.Place;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.Optional;

/** What a user has of a {@link Shell}; may be used from any thread. */
final class StartedConsumer implements RunningConsumer {
  private final ClientLoop loop;
  private final Shell shell;

  StartedConsumer(ClientLoop loop, Shell shell) {
    this.loop = loop;
    this.shell = shell;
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
    if (!Context.isOnEventLoopThread() && !BlockingHandlers.isHandlerOf(shell)) {
      shell.closed().otherwiseEmpty().toCompletionStage().toCompletableFuture().join();
    }
  }

  @Override
  public Uni<Void> closed() {
    return Uni.createFrom()
        .emitter(
            emitter -> {
              Context subscriber = Vertx.currentContext() == null ? null : loop.callersContext();
              shell
                  .closed()
                  .onComplete(
                      result -> {
                        Runnable answer =
                            result.succeeded()
                                ? () -> emitter.complete(null)
                                : () -> emitter.fail(result.cause());
                        if (subscriber == null) { // The client's loop may have ended by now.
                          answer.run();
                        } else {
                          loop.deliver(subscriber, answer);
                        }
                      });
            });
  }
}
