package io.gofka.client.value;

import io.gofka.client.Codec;
import io.gofka.client.GofkaException;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.vertx.core.Context;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** How callers wait for a codec that fetches schemas, without blocking an event loop. */
public final class CodecWaits {
  public static final CompletableFuture<?> NONE = CompletableFuture.completedFuture(null);

  /** Of one query, each for another schema. */
  private static final int MAX_WAITS = 100;

  private CodecWaits() {}

  /** The cause of a failure that is over when its future is done. */
  private static final class NotYet extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient CompletableFuture<?> until;

    NotYet(CompletableFuture<?> until) {
      super("an event loop can't wait for it", null, false, false);
      this.until = until;
    }
  }

  public static boolean mayBlock() {
    return !isOnEventLoop() && Infrastructure.canCallerThreadBeBlocked();
  }

  /** Only its name tells an event loop of another Vert.x than the one that is linked here. */
  public static boolean isOnEventLoop() {
    return Context.isOnEventLoopThread()
        || Thread.currentThread().getName().startsWith("vert.x-eventloop-thread");
  }

  /**
   * Waits where the thread may block. The future must end by itself, and fail unchecked.
   *
   * @throws GofkaException.Unavailable where it may not
   */
  public static <T> T await(CompletableFuture<T> answer) {
    if (!answer.isDone() && !mayBlock()) {
      throw GofkaException.Unavailable.inCodec(
          "the schema registry has not answered yet", new NotYet(answer));
    }
    try {
      return answer.get();
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof RuntimeException unchecked
          ? unchecked
          : new CompletionException(failed.getCause());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw GofkaException.Unavailable.inCodec(
          "the wait for the schema registry was interrupted", interrupted);
    }
  }

  /** Done when the codecs can decode all these records at once, or know why they can't. */
  @SuppressWarnings("UndefinedEquals") // Each future counts once, by its identity.
  public static CompletableFuture<?> prepare(
      Codec<?> key, Codec<?> value, List<StoredRecord> records) {
    Set<CompletableFuture<?>> open = new HashSet<>();
    for (StoredRecord record : records) {
      prepare(key, record.key(), SchemaIdHeader.KEY.valueIn(record.headers()), open);
      prepare(value, record.value(), SchemaIdHeader.VALUE.valueIn(record.headers()), open);
    }
    return open.isEmpty() ? NONE : CompletableFuture.allOf(open.toArray(CompletableFuture[]::new));
  }

  private static void prepare(
      Codec<?> codec, byte[] bytes, byte[] header, Set<CompletableFuture<?>> open) {
    if (bytes != null && codec instanceof PreparingCodec<?> preparing) {
      CompletableFuture<?> ready = preparing.prepare(bytes, header);
      if (!ready.isDone()) {
        open.add(ready);
      }
    }
  }

  /** Whether {@link #prepare} is needed at all. */
  public static boolean prepares(Codec<?> key, Codec<?> value) {
    return key instanceof PreparingCodec || value instanceof PreparingCodec;
  }

  /** Subscribes again, on the subscriber's executor, each time that a codec has got a schema. */
  public static <T> Uni<T> repeating(Uni<T> work, Supplier<Executor> ofSubscriber) {
    return Uni.createFrom().deferred(() -> repeating(work, ofSubscriber.get(), MAX_WAITS));
  }

  private static <T> Uni<T> repeating(Uni<T> work, Executor context, int waitsLeft) {
    return work.onFailure(failure -> waitsLeft > 0 && notYet(failure).isPresent())
        .recoverWithUni(
            failure ->
                Uni.createFrom()
                    .completionStage(notYet(failure).orElseThrow().until.handle((any, no) -> true))
                    .emitOn(context)
                    .chain(() -> repeating(work, context, waitsLeft - 1)));
  }

  private static Optional<NotYet> notYet(Throwable failure) {
    return CodecFailures.causes(failure)
        .filter(NotYet.class::isInstance)
        .map(NotYet.class::cast)
        .findFirst();
  }
}
