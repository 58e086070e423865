package io.gofka.broker.validation;

import io.gofka.common.Clock;
import io.gofka.common.HeapShare;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.internals.Contexts;
import io.gofka.coordinator.schema.NodeRegistry;
import io.gofka.log.message.ContentCheck;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.gofka.platform.config.SchemaValidation;
import io.gofka.schema.SchemaCache;
import io.netty.util.NettyRuntime;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/** Owns a broker's caches and worker threads for validation, and creates them at the first use. */
public final class ValidationVerticle extends BusVerticle implements ContentCheck.Factory {
  private static final long MAX_LOOKUP_MS = 3_000;

  /** The largest record as a JSON tree takes up to a quarter of this. */
  private static final long HEAP_BYTES_PER_WORKER = 256 << 20;

  private final NodeRegistry registry;
  private final Clock clock;
  private volatile Optional<Validator> validator = Optional.empty();
  private WorkerExecutor workers;

  public ValidationVerticle(Bus bus, NodeRegistry registry, Clock clock) {
    super(bus);
    this.registry = registry;
    this.clock = clock;
  }

  @Override
  public Future<?> start() {
    long threads =
        Math.min(NettyRuntime.availableProcessors(), HeapShare.HEAP_BYTES / HEAP_BYTES_PER_WORKER);
    workers = vertx.createSharedWorkerExecutor("schema-validation", (int) Math.max(1, threads));
    return handlers.serve(
        ValidationAddresses.VALIDATION_COUNT,
        asked ->
            Future.succeededFuture(
                validator.map(used -> used.counts().byTopicId()).orElse(Map.of())));
  }

  @Override
  public ContentCheck begin(
      TopicIdPartition partition, SchemaValidation settings, String clientId) {
    return new BatchCheck(validator.orElseGet(this::create), partition, settings, clientId);
  }

  private synchronized Validator create() {
    if (validator.isEmpty()) {
      SchemaCache schemas = new SchemaCache(vertx, registry, clock);
      validator =
          Optional.of(
              new Validator(
                  new MatchCache(queries -> inTime(registry.match(queries)), clock),
                  id -> inTime(schemas.byId(id).map(SchemaCache.Entry::parsed)),
                  work -> workers.executeBlocking(work, false),
                  new ValidationCounts(),
                  clock));
    }
    return validator.get();
  }

  private static <T> Future<T> inTime(Future<T> answer) {
    return answer.isComplete()
        ? answer
        : Contexts.timeout(answer, MAX_LOOKUP_MS)
            .recover(
                cause ->
                    cause instanceof TimeoutException
                        ? Future.failedFuture(
                            "The schema registry has not answered yet. Check the topic _schemas.")
                        : Future.failedFuture(cause));
  }
}
