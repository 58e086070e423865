package io.gofka.local;

import io.gofka.client.Gofka;
import io.gofka.client.NewTopic;
import io.gofka.client.facade.ClientBuilder;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The cluster's own client, with calls that block. */
public final class OwnClient implements AutoCloseable {
  /** For records that nobody waits for any longer, and whose nodes may be killed. */
  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(2);

  /** Its threads end with the program, also when nobody closes the cluster. */
  private final Vertx vertx =
      Vertx.vertx(
          new VertxOptions()
              .setEventLoopPoolSize(1)
              .setUseDaemonThread(true)
              .setMaxEventLoopExecuteTimeUnit(TimeUnit.MILLISECONDS)
              .setMaxEventLoopExecuteTime(Waiting.LIMIT.toMillis())
              .setFileSystemOptions(
                  new FileSystemOptions()
                      .setFileCachingEnabled(false)
                      .setClassPathResolvingEnabled(false)));

  private final Gofka kafka;
  private final Supplier<List<Integer>> running;

  /**
   * @param running the nodes that are not killed
   */
  OwnClient(ClientBuilder client, Supplier<List<Integer>> running) {
    this.running = running;
    this.kafka = client.closeWithin(CLOSE_LIMIT).vertx(vertx).connect();
  }

  public Gofka kafka() {
    return kafka;
  }

  Tools tools() {
    return Tools.of(kafka);
  }

  public void create(String name, int partitions, Map<String, String> settings) {
    NewTopic topic = NewTopic.of(name, partitions);
    for (Map.Entry<String, String> setting : settings.entrySet()) {
      topic = topic.setting(setting.getKey(), setting.getValue());
    }
    await(kafka.admin().ensureTopic(topic), () -> "The topic " + name + " can't be used yet");
  }

  public <T> T await(Uni<T> answer, Supplier<String> missing) {
    return await(answer.subscribeAsCompletionStage(), Waiting.LIMIT, missing);
  }

  public <T> T await(CompletableFuture<T> answer, Duration limit, Supplier<String> missing) {
    try {
      return Waiting.await(answer, limit, missing);
    } catch (IllegalStateException | AssertionError failure) {
      if (running.get().isEmpty() && !Thread.currentThread().isInterrupted()) {
        throw new AssertionError(missing.get() + ": all nodes are killed", failure);
      }
      throw failure;
    }
  }

  @Override
  public void close() {
    kafka.close();
    Waiting.finish(vertx.close().toCompletionStage().toCompletableFuture());
  }
}
