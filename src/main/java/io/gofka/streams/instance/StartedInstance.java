package io.gofka.streams.instance;

import io.gofka.streams.RunningStreams;
import io.gofka.streams.StreamsStatus;
import io.gofka.streams.access.Threads;
import io.gofka.streams.query.StateReader;
import io.gofka.streams.query.TypedQueries;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** {@link RunningStreams}: an {@link Instance} for other threads. */
final class StartedInstance implements RunningStreams, TypedQueries {
  private final Instance instance;
  private final Threads threads;

  StartedInstance(Instance instance, Threads threads) {
    this.instance = instance;
    this.threads = threads;
  }

  @Override
  public Uni<Void> ready() {
    return uniOf(instance.ready());
  }

  @Override
  public Uni<Void> closed() {
    return uniOf(instance.closed());
  }

  /** Each subscriber gets a copy, since Mutiny cancels the future of one that gives up. */
  private Uni<Void> uniOf(CompletableFuture<Void> future) {
    return Uni.createFrom()
        .deferred(
            () -> Uni.createFrom().completionStage(future.copy()).emitOn(threads.ofSubscriber()));
  }

  @Override
  public StreamsStatus status() {
    return instance.health();
  }

  @Override
  public void pause() {
    instance.setPaused(true);
  }

  @Override
  public void resume() {
    instance.setPaused(false);
  }

  @Override
  public Uni<Void> completeUntil(Instant time) {
    Objects.requireNonNull(time, "time");
    return Uni.createFrom().deferred(() -> uniOf(instance.completeUntil(time)));
  }

  @Override
  public void close() {
    if (instance.closed().isDone()) {
      return; // The loop may be gone.
    }
    threads.onLoop(instance::close);
    if (threads.mayWait()) {
      instance.closed().exceptionally(stopped -> null).join();
    }
  }

  @Override
  public StateReader reader() {
    return instance.queries();
  }
}
