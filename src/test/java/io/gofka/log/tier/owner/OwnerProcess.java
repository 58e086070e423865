package io.gofka.log.tier.owner;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import io.gofka.protocol.message.UpdateTiersCommand;
import io.gofka.simulation.World;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.Function;

/**
 * One life of a simulated broker: a real {@link OwnerShell} whose image, calls and commands are
 * late.
 */
final class OwnerProcess implements OwnerShell.Host {
  final OwnerShell owner;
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
    this.owner = new OwnerShell(this, brokerId, 0);
    later(this::tick);
  }

  void kill() {
    isKilled = true;
  }

  private void tick() {
    owner.proceed();
    if (!owner.emptiedFolders(1).isEmpty()) {
      ask(Commands.UPDATE_TIERS, new UpdateTiersCommand().emptiedFolders(owner.emptiedFolders(10)));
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
  public ClusterImage image() {
    return image;
  }

  @Override
  public long nowMs() {
    return world.nowMicros() / World.MILLIS;
  }

  @Override
  public long randomLong() {
    return world.random().nextLong();
  }

  @Override
  public <T> Future<T> call(Function<Bucket, T> work) {
    Promise<T> answer = Promise.promise();
    later(
        () -> {
          try {
            T result = work.apply(bucket);
            later(() -> answer.complete(result));
          } catch (BucketException | ApiException failed) {
            later(() -> answer.fail(failed));
          }
        });
    return answer.future();
  }

  @Override
  @SuppressWarnings("unchecked") // A command is answered with what its type says.
  public <Q, R> Future<R> ask(Command<Q, R> command, Q asked) {
    if (world.chance(bucket.faultProbability)) {
      call(any -> cluster.decide(asked)); // It arrives twice.
    }
    Future<R> answer = call(any -> (R) cluster.decide(asked));
    return world.chance(bucket.faultProbability)
        ? Future.failedFuture(new ApiException(ErrorCode.REQUEST_TIMED_OUT, "no answer"))
        : answer;
  }
}
