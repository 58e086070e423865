package io.gofka.log.tier.owner;

import io.gofka.common.Principal;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.bus.Pool;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The calls of an {@link OwnerShell} to the bucket and to the active controller. Their futures
 * complete on the loop. After {@link #stop} they never complete, so the owner's work just ends.
 */
public final class OwnerCallsShell {
  /**
   * Beside the deletions, rounds, loans, a claim's preview and the bucket's check need a thread.
   */
  public static final Pool POOL = Pool.parallel("tier", SweepShell.PARALLEL_DELETES + 4);

  private static final int COMMAND_TIMEOUT_MS = 5_000;

  private final Loop loop;
  private final Bucket bucket;
  private final Supplier<ClusterImage> images;
  private final Runnable afterAnswer;
  private boolean isStopped;

  /**
   * @param afterAnswer runs each time the owner has handled the result of a call
   */
  public OwnerCallsShell(
      Loop loop, Bucket bucket, Supplier<ClusterImage> images, Runnable afterAnswer) {
    this.loop = loop;
    this.bucket = bucket;
    this.images = images;
    this.afterAnswer = afterAnswer;
  }

  /** May be behind the controllers' answers. */
  ClusterImage image() {
    return images.get();
  }

  /** Workers may call it too. */
  long nowMs() {
    return loop.nowMs();
  }

  /** Calls the bucket on a worker. */
  <T> Future<T> call(Function<Bucket, T> work) {
    return unlessStopped(
        answer -> loop.work(POOL, () -> work.apply(bucket), answer::succeed, answer::fail));
  }

  Future<Void> change(Consumer<Bucket> work) {
    return call(
        changed -> {
          work.accept(changed);
          return null;
        });
  }

  /** Asks the active controller. After a failure, the change may be made or not. */
  @SuppressWarnings("unchecked") // The command's type defines the reply's type.
  <Q, R> Future<R> ask(Command<Q, R> command, Q asked) {
    var request = new CommandRequest<>(command, asked, Principal.ANONYMOUS, COMMAND_TIMEOUT_MS);
    return unlessStopped(
        answer ->
            loop.ask(
                CommandAddresses.ASK_CONTROLLER,
                request,
                result -> answer.succeed((R) result.reply()),
                answer::fail));
  }

  public void stop() {
    isStopped = true;
  }

  private <T> Future<T> unlessStopped(Consumer<Promise<T>> begin) {
    Promise<T> answer = Promise.promise();
    if (!isStopped) {
      Future.<T>future(begin::accept)
          .onComplete(
              done -> {
                if (!isStopped) {
                  answer.handle(done);
                  afterAnswer.run();
                }
              });
    }
    return answer.future();
  }
}
