package io.gofka.log.tier.owner;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.command.CommandResult;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.bucket.BucketException;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Announcement;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.bus.Pool;
import io.gofka.protocol.message.UpdateTiersCommand;
import io.gofka.simulation.Violation;
import io.gofka.simulation.World;
import io.vertx.core.Future;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/**
 * One life of a simulated broker: a real {@link OwnerShell} whose image, calls and commands are
 * late.
 */
final class OwnerProcess implements Loop {
  final OwnerShell owner;
  private final OwnerCallsShell calls;
  private final BucketCluster cluster;
  private final SharedBucket bucket;
  private final World world;
  private ClusterImage image;
  private boolean isKilled;

  OwnerProcess(BucketCluster cluster, int brokerId) {
    this.cluster = cluster;
    this.bucket = cluster.bucket;
    this.world = bucket.world;
    this.image = cluster.image;
    this.calls = new OwnerCallsShell(this, bucket, () -> image, () -> {});
    this.owner = new OwnerShell(calls, brokerId, 0, world.random());
    later(this::tick);
  }

  void kill() {
    isKilled = true;
  }

  private void tick() {
    owner.proceed();
    if (!owner.emptiedFolders(1).isEmpty()) {
      calls.ask(
          Commands.UPDATE_TIERS, new UpdateTiersCommand().emptiedFolders(owner.emptiedFolders(10)));
    }
    world.after(5 * World.SECONDS, () -> later(this::tick));
  }

  void onCommitted(ClusterImage next) {
    later(
        () -> {
          image = next.metadataOffset() > image.metadataOffset() ? next : image;
          owner.proceed();
        });
  }

  private void later(Runnable action) {
    long longestMicros =
        world.chance(bucket.faultProbability) ? 30 * World.SECONDS : 50 * World.MILLIS;
    world.after(
        world.between(1, longestMicros),
        () -> {
          if (!isKilled) {
            action.run();
          }
        });
  }

  @Override
  public long nowMs() {
    return world.nowMicros() / World.MILLIS;
  }

  @Override
  public long timestampMs() {
    throw new AssertionError("an owner must not trust the wall clock");
  }

  @Override
  public <T> void work(Pool pool, Callable<T> work, Consumer<T> done, Consumer<Throwable> failed) {
    later(
        () -> {
          try {
            T result = work.call();
            later(() -> done.accept(result));
          } catch (BucketException | ApiException refused) {
            later(() -> failed.accept(refused));
          } catch (Violation found) {
            throw found;
          } catch (Exception bug) {
            throw new IllegalStateException(bug);
          }
        });
  }

  @Override
  @SuppressWarnings("unchecked") // An owner only sends commands.
  public <Q, R> void ask(
      Address<Q, R> address, Q message, Consumer<R> answered, Consumer<Throwable> failed) {
    Object asked = ((CommandRequest<?, ?>) message).asked();
    if (world.chance(bucket.faultProbability)) {
      calls.call(any -> cluster.decide(asked)); // It arrives twice.
    }
    Future<R> answer =
        calls.call(
            any -> (R) new CommandResult<>(cluster.decide(asked), cluster.image.metadataOffset()));
    if (world.chance(bucket.faultProbability)) {
      soon(() -> failed.accept(new ApiException(ErrorCode.REQUEST_TIMED_OUT, "no answer")));
    } else {
      answer.onComplete(answered::accept, failed::accept);
    }
  }

  @Override
  public void soon(Runnable action) {
    world.after(0, action);
  }

  @Override
  public long after(long delayMs, Runnable action) {
    throw new AssertionError("an owner has no timers");
  }

  @Override
  public void cancel(long timer) {
    throw new AssertionError("an owner has no timers");
  }

  @Override
  public <T> void announce(Announcement<T> announcement, T event) {
    throw new AssertionError("an owner announces nothing");
  }
}
