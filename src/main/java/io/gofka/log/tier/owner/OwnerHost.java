package io.gofka.log.tier.owner;

import io.gofka.metadata.command.Command;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.bucket.Bucket;
import io.vertx.core.Future;
import java.util.function.Consumer;
import java.util.function.Function;

/** What a {@link BucketOwner} needs of its broker. Futures complete on the owner's thread. */
public interface OwnerHost {
  /** May be behind the controllers' answers. */
  ClusterImage image();

  /** Also for workers. */
  long nowMs();

  /** Must differ between a process and its copy. */
  long randomLong();

  /** Calls the bucket on a worker; at most {@link BucketOwner#THREADS} are needed at a time. */
  <T> Future<T> call(Function<Bucket, T> work);

  /** Asks the active controller. After a failure, the change may be made or not. */
  <Q, R> Future<R> ask(Command<Q, R> command, Q asked);

  default Future<Void> change(Consumer<Bucket> work) {
    return call(
        bucket -> {
          work.accept(bucket);
          return null;
        });
  }
}
