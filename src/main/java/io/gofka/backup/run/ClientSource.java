package io.gofka.backup.run;

import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.admin.AdminCalls;
import io.gofka.client.admin.ClientAdmin;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Failures;
import io.gofka.client.fetch.OffsetLookup;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.common.internals.Contexts;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.mirror.copy.ClientSourceLogs;
import io.gofka.mirror.copy.SourceLogs;
import io.gofka.mirror.plan.GroupView;
import io.gofka.mirror.plan.Listing;
import io.gofka.mirror.plan.SourceReader;
import io.gofka.mirror.plan.SourceView;
import io.gofka.protocol.message.HoldCommitsRequest;
import io.gofka.protocol.message.HoldCommitsResponse;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.admin.TopicListing;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reads a cluster with Gofka's client. */
public final class ClientSource implements BackupSource {
  private final Tools tools;
  private final AdminCalls calls;
  private final Cluster cluster;
  private final SourceReader reader;

  /**
   * @param selection has the patterns, and the cluster's id
   */
  public ClientSource(Gofka client, MirrorImage selection) {
    this.tools = Tools.of(client);
    this.calls = ClientAdmin.of(client).parts().calls();
    this.cluster = calls.cluster();
    this.reader = new SourceReader(tools, selection);
  }

  @Override
  public TopicListing topics() {
    return tools.topics().listing().await().indefinitely();
  }

  @Override
  public List<TopicListing> topicsOfEachBroker() {
    return tools.topics().listingOfAnsweringBrokers().await().indefinitely();
  }

  @Override
  public Listing<ReadOnlyTopics> readOnlyTopics() {
    try {
      var found = new ReadOnlyTopics(new HashSet<>(), new HashSet<>());
      for (var mirror : tools.mirrors().list().await().indefinitely()) {
        boolean isRestore = mirror.source().startsWith(MirrorImage.RESTORED_POINT);
        mirror.topics().stream()
            .filter(topic -> topic.state() != State.PROMOTED.code())
            .forEach(topic -> (isRestore ? found.restoring() : found.mirrored()).add(topic.name()));
      }
      return Listing.of(found);
    } catch (GofkaException failure) {
      if (isUnsupported(failure.getCause())) {
        return Listing.of(ReadOnlyTopics.NONE); // Apache Kafka has no mirrors.
      }
      if (failure.code().equals(Optional.of(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.toString()))) {
        return Listing.failed("the user needs Describe on the cluster");
      }
      throw failure;
    }
  }

  @Override
  public Listing<SourceView> read(List<SourceReader.Copied> earlier) {
    return reader.read(earlier).await().indefinitely();
  }

  @Override
  public Listing<Map<String, GroupView>> groups() {
    return reader.settledGroups().await().indefinitely();
  }

  @Override
  public Listing<Map<String, GroupView>> shareGroups() {
    return reader.settledShareGroups().await().indefinitely();
  }

  @Override
  public Listing<Map<TopicPartition, Long>> highWatermarks(List<TopicPartition> partitions) {
    return ends(partitions, false);
  }

  @Override
  public Listing<Map<TopicPartition, Long>> lastStableOffsets(List<TopicPartition> partitions) {
    return ends(partitions, true);
  }

  /** Uses connections that are open already, because commits may be waiting. */
  private Listing<Map<TopicPartition, Long>> ends(List<TopicPartition> partitions, boolean stable) {
    return await(
        () ->
            new OffsetLookup(cluster, stable, Optional.of(calls.connections()))
                .latest(partitions)
                .map(Listing::of)
                .otherwise(failure -> Listing.failed(Failures.reason(failure))));
  }

  @Override
  public Set<Integer> brokers() {
    return cluster.loop().uniWithCause(calls::brokers).await().indefinitely().stream()
        .map(broker -> broker.nodeId())
        .collect(Collectors.toSet());
  }

  @Override
  public Map<Integer, HoldCommitsResponse> hold(
      Set<Integer> brokers, HoldCommitsRequest request, long waitMs) {
    Map<Integer, HoldCommitsResponse> answers = new TreeMap<>();
    Function<Integer, Future<?>> ask =
        broker ->
            Contexts.timeout(calls.send(broker, Call.<HoldCommitsResponse>of(request)), waitMs)
                .otherwise(ClientSource::unanswered)
                .onSuccess(answer -> answers.put(broker, answer));
    return await(() -> Future.all(brokers.stream().map(ask).toList()).map(answers));
  }

  private static HoldCommitsResponse unanswered(Throwable failure) {
    ErrorCode error =
        isUnsupported(failure) ? ErrorCode.UNSUPPORTED_VERSION : ErrorCode.BROKER_NOT_AVAILABLE;
    return new HoldCommitsResponse().errorCode(error.code());
  }

  private static boolean isUnsupported(Throwable failure) {
    return failure instanceof ClientException own && own.kind() == ClientException.Kind.UNSUPPORTED;
  }

  @Override
  public SavedAccess clusterFile() {
    return AccessReader.read(tools);
  }

  @Override
  public <T> T await(Supplier<Future<T>> task) {
    try {
      return cluster.loop().call(task).toCompletionStage().toCompletableFuture().join();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
    }
  }

  @Override
  public SourceLogs openLogs() {
    return new ClientSourceLogs(cluster);
  }

  @Override
  public Future<Void> pause(long delayMs) {
    return cluster.pause(delayMs);
  }

  @Override
  public Future<Void> offload(Runnable work) {
    return cluster
        .loop()
        .context()
        .executeBlocking(
            () -> {
              work.run();
              return null;
            },
            false);
  }

  @Override
  public long nowMs() {
    return Clock.SYSTEM.nowMs();
  }

  @Override
  public long timestampMs() {
    return Clock.SYSTEM.timestampMs();
  }
}
