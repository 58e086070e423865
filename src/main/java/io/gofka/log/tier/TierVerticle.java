package io.gofka.log.tier;

import static io.gofka.platform.bucket.BucketException.withoutRequestId;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.Principal;
import io.gofka.common.internals.Contexts;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.MeasureTiers;
import io.gofka.log.message.MeasureTiers.Partition;
import io.gofka.log.message.MeasureTiers.Status;
import io.gofka.log.tier.owner.OwnerCallsShell;
import io.gofka.log.tier.owner.OwnerShell;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageVerticle;
import io.gofka.metadata.node.ForwardingVerticle;
import io.gofka.platform.bucket.BucketException;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.VertxLoop;
import io.gofka.protocol.message.UpdateTiersCommand;
import io.gofka.protocol.message.UpdateTiersCommand.TierUpdate;
import io.gofka.protocol.message.UpdateTiersReply;
import io.gofka.protocol.message.UpdateTiersReply.TierRefusal;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.slf4j.Logger;

/**
 * What a broker with a bucket does once for all shards: it checks the bucket, sends their commits
 * together, runs the {@link OwnerShell}, and gives the status. Its stop closes the bucket.
 */
public final class TierVerticle extends ImageVerticle {
  private static final Logger LOG = Loggers.of(TierVerticle.class);

  /** The controller gets at most one command in this time. */
  private static final long TICK_MS = 1_000;

  private static final int COMMAND_TIMEOUT_MS = 5_000;

  /** Of partitions, and of folders: half of what a command may have. */
  private static final int MAX_CHANGES = 5_000;

  /** Further ones are refused. */
  private static final int MAX_WAITING_UPDATES = 100_000;

  /** While the check fails. */
  private static final long CHECK_INTERVAL_MS = 30_000;

  private static final long CHECK_WAIT_MS = 3_000;

  private record Asked(TierUpdate update, Promise<Void> answer) {}

  private record Key(UUID topicId, int partition) {}

  private final int brokerId;
  private final long brokerEpoch;
  private final LogShards shards;
  private final LazyBucket bucket;
  private final Clock clock;
  private final RandomGenerator random;
  private final List<Asked> waiting = new ArrayList<>();
  private VertxLoop loop;
  private OwnerCallsShell calls;
  private OwnerShell owner;
  private boolean isAsking;
  private boolean hasAskedInTick;
  private Future<?> check = Future.succeededFuture();
  private long checkedAtMs;
  private long failedUpdates;
  private String problem = "";

  public TierVerticle(
      Bus bus,
      int brokerId,
      long brokerEpoch,
      LogShards shards,
      LazyBucket bucket,
      Clock clock,
      RandomGenerator random) {
    super(bus);
    this.brokerId = brokerId;
    this.brokerEpoch = brokerEpoch;
    this.shards = shards;
    this.bucket = bucket;
    this.clock = clock;
    this.random = random;
  }

  @Override
  public Future<?> start() {
    loop = new VertxLoop(context, bus, clock);
    calls = new OwnerCallsShell(loop, bucket, this::image, this::updateUploads);
    owner = new OwnerShell(calls, brokerId, brokerEpoch, random);
    return followMetadata()
        .compose(v -> handlers.serve(LogAddresses.TIER_UPDATE, this::update))
        .compose(v -> handlers.serve(LogAddresses.TIER_STATUS, this::status))
        .compose(v -> handlers.serve(LogAddresses.TIER_CLAIM, asked -> owner.claim()))
        .compose(v -> handlers.serve(LogAddresses.TIER_PREVIEW_CLAIM, owner::preview))
        .onSuccess(
            v -> {
              check();
              every(TICK_MS, this::tick);
              tickOwner();
            });
  }

  @Override
  public Future<?> stop() {
    calls.stop();
    return super.stop()
        .eventually(() -> vertx.executeBlocking(Executors.callable(bucket::close)))
        .eventually(loop::close);
  }

  @Override
  protected void onImage(ClusterImage next) {
    runOwner();
  }

  private void tick() {
    hasAskedInTick = false;
    maybeAsk();

    if (!problem.isEmpty() && clock.nowMs() - checkedAtMs >= CHECK_INTERVAL_MS) {
      check();
    }
  }

  // ---- commits

  private Future<Void> update(TierUpdate update) {
    if (waiting.size() >= MAX_WAITING_UPDATES) {
      throw new ApiException(ErrorCode.REQUEST_TIMED_OUT, "too many changes are waiting");
    }
    var asked = new Asked(update, Promise.promise());
    waiting.add(asked);
    maybeAsk();
    return asked.answer().future().onFailure(cause -> failedUpdates++);
  }

  private void maybeAsk() {
    if (isAsking || hasAskedInTick) {
      return;
    }
    List<Asked> first = waiting.subList(0, Math.min(waiting.size(), MAX_CHANGES));
    List<Asked> sent = List.copyOf(first);
    first.clear();
    List<String> emptied = owner.emptiedFolders(MAX_CHANGES);
    if (sent.isEmpty() && emptied.isEmpty()) {
      return;
    }
    isAsking = true;
    hasAskedInTick = true;
    var command =
        new UpdateTiersCommand()
            .partitions(sent.stream().map(Asked::update).toList())
            .emptiedFolders(emptied);
    ForwardingVerticle.ask(
            bus,
            new CommandRequest<>(
                Commands.UPDATE_TIERS, command, Principal.ANONYMOUS, COMMAND_TIMEOUT_MS))
        .andThen(done -> isAsking = false)
        .onComplete(
            reply -> answer(sent, reply), cause -> sent.forEach(it -> it.answer().fail(cause)));
  }

  private static void answer(List<Asked> sent, UpdateTiersReply reply) {
    Map<Key, TierRefusal> refusals = new HashMap<>();
    reply.refusals().forEach(it -> refusals.put(new Key(it.topicId(), it.partition()), it));
    for (Asked asked : sent) {
      TierRefusal it = refusals.get(new Key(asked.update().topicId(), asked.update().partition()));
      if (it == null) {
        asked.answer().complete();
      } else {
        asked.answer().fail(new ApiException(ErrorCode.of(it.errorCode()), it.errorMessage()));
      }
    }
  }

  // ---- marks and deletions

  private void tickOwner() {
    if (!isStopped()) {
      loop.after(owner.tickMs(), this::tickOwner);
      runOwner();
    }
  }

  private void runOwner() {
    if (!isStopped()) {
      owner.proceed();
      updateUploads();
    }
  }

  private void updateUploads() {
    bucket.whyUploadsWait(owner.whyUploadsWait());
  }

  // ---- the status

  private void check() {
    if (!check.isComplete()) {
      return;
    }
    String key = image().clusterId() + "/check-" + brokerId;
    // Only a future of the context times out on this loop.
    Promise<String> checked = Contexts.promise(context);
    loop.work(
        OwnerCallsShell.POOL,
        Executors.callable(() -> bucket.check(key), ""),
        checked::succeed,
        checked::fail);
    check =
        checked
            .future()
            .otherwise(
                cause -> cause instanceof BucketException ? cause.getMessage() : cause.toString())
            .andThen(done -> onChecked(done.result()));
  }

  private void onChecked(String found) {
    if (!isStopped() && !withoutRequestId(found).equals(withoutRequestId(problem))) {
      if (found.isEmpty()) {
        LOG.info("The bucket can be used again");
      } else {
        LOG.warn("{}", found);
      }
    }
    problem = found;
    checkedAtMs = clock.nowMs();
  }

  private Future<Status> status(MeasureTiers query) {
    if (clock.nowMs() - checkedAtMs > query.maxCheckAgeMs()) {
      check();
    }
    Future<?> checked =
        query.equals(MeasureTiers.UNCHECKED)
            ? Future.succeededFuture()
            : Contexts.timeout(check, CHECK_WAIT_MS);
    String silent = "The bucket doesn't answer within 3 seconds: check its server and the network.";
    return checked.transform(
        done -> {
          String sentence = done.failed() && problem.isEmpty() ? silent : problem;
          return partitions(query)
              .map(
                  led ->
                      new Status(
                          sentence,
                          bucket.failedCalls() + failedUpdates,
                          led,
                          owner.problem(),
                          image().tiers().ownership().hasConflict()));
        });
  }

  private Future<List<Partition>> partitions(MeasureTiers query) {
    List<Future<List<Partition>>> parts =
        IntStream.range(0, shards.count())
            .mapToObj(shard -> bus.request(LogAddresses.LOG_MEASURE_TIERS.at(shard), query))
            .toList();
    return Future.all(parts)
        .map(
            all ->
                parts.stream()
                    .flatMap(part -> part.result().stream())
                    .sorted(Comparator.comparing(Partition::id))
                    .toList());
  }
}
