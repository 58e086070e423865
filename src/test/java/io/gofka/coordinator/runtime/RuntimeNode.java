package io.gofka.coordinator.runtime;

import static io.gofka.support.Hang.LIMIT_MS;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.node.MetadataVerticle;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.pcollections.HashTreePMap;
import org.pcollections.TreePMap;

/**
 * A process for a coordinator, with metadata that the test makes up, and whatever log and
 * coordinator it adds.
 */
public class RuntimeNode implements AutoCloseable {
  public static final int BROKER = 1;
  public static final UUID TOPIC_ID = new UUID(7, 7);

  public final Vertx vertx =
      TestVertx.create(
          new VertxOptions()
              .setMaxEventLoopExecuteTime(200)
              .setMaxEventLoopExecuteTimeUnit(TimeUnit.MILLISECONDS));
  public final Bus bus = new Bus(vertx);
  private long metadataOffset;

  public RuntimeNode() {
    await(vertx.deployVerticle(new MetadataVerticle(bus)));
  }

  /** There is one topic, with one partition. */
  public void ledBy(String topicName, int leader, int leaderEpoch) {
    TopicImage topic =
        new TopicImage(
            TOPIC_ID,
            topicName,
            List.of(
                new PartitionImage(List.of(BROKER, 2), List.of(leader), leader, leaderEpoch, 0)));
    announce(List.of(topic), List.of());
  }

  public void announce(List<TopicImage> topics, List<TopicImage> deleted) {
    ClusterImage image =
        new ClusterImage(
            "cluster",
            ++metadataOffset,
            BROKER,
            TreePMap.empty(),
            topics.isEmpty()
                ? TreePMap.empty()
                : TreePMap.singleton(topics.get(0).name(), topics.get(0)),
            topics.isEmpty()
                ? HashTreePMap.empty()
                : HashTreePMap.singleton(topics.get(0).id(), topics.get(0)),
            TreePMap.empty());
    await(
        bus.request(
            ImageAddresses.METADATA_COMMITTED, new ImageChange(image, topics, deleted, Set.of())));
  }

  /** Waits for the answer, and tries again as a client does while the coordinator is loading. */
  public <Q, R> R request(Address<Q, R> address, Q message) {
    long deadlineNs = System.nanoTime() + Duration.ofMillis(LIMIT_MS).toNanos();
    while (true) {
      try {
        return await(bus.request(address, message));
      } catch (ApiException refused) {
        boolean loading = refused.errorCode() == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;
        if (!loading || System.nanoTime() > deadlineNs) {
          throw refused;
        }
      }
    }
  }

  public void until(Supplier<Boolean> condition) {
    long deadlineNs = System.nanoTime() + Duration.ofMillis(LIMIT_MS).toNanos();
    while (!condition.get()) {
      if (System.nanoTime() > deadlineNs) {
        throw new AssertionError("it never came true");
      }
      Thread.onSpinWait();
    }
  }

  public static <T> T await(Future<T> future) {
    try {
      return future.toCompletionStage().toCompletableFuture().get(LIMIT_MS, TimeUnit.MILLISECONDS);
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof ApiException refused) {
        throw refused;
      }
      throw new AssertionError(failed);
    } catch (InterruptedException | TimeoutException failed) {
      throw new AssertionError(failed);
    }
  }

  @Override
  public void close() {
    await(vertx.close());
  }
}
