package io.gofka.backup.run;

import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.admin.ClientAdmin;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.Cluster;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.mirror.copy.ClientSourceLogs;
import io.gofka.mirror.copy.SourceLogs;
import io.gofka.mirror.plan.Listing;
import io.gofka.mirror.plan.PlannedPromotion.End;
import io.gofka.mirror.plan.SourceReader;
import io.gofka.mirror.plan.SourceView;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.admin.TopicListing;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reads a cluster with Gofka's client. */
public final class ClientSource implements BackupSource {
  private final Tools tools;
  private final Cluster cluster;
  private final SourceReader reader;

  /**
   * @param selection has the patterns, and the cluster's id
   */
  public ClientSource(Gofka client, MirrorImage selection) {
    this.tools = Tools.of(client);
    this.cluster = ClientAdmin.of(client).parts().calls().cluster();
    this.reader = new SourceReader(tools, selection);
  }

  @Override
  public Map<String, UUID> topicIds() {
    TopicListing listed = tools.topics().listing().await().indefinitely();
    Map<String, UUID> ids = new HashMap<>();
    listed.errors().keySet().forEach(name -> ids.put(name, Uuids.ZERO));
    listed.topics().forEach((name, layout) -> ids.put(name, layout.id()));
    return ids;
  }

  @Override
  public Listing<Set<String>> restoringTopics() {
    try {
      return Listing.of(
          tools.mirrors().list().await().indefinitely().stream()
              .filter(mirror -> mirror.source().startsWith(MirrorImage.RESTORED_POINT))
              .flatMap(restore -> restore.topics().stream())
              .filter(topic -> topic.state() != State.PROMOTED.code())
              .map(topic -> topic.name())
              .collect(Collectors.toSet()));
    } catch (GofkaException failure) {
      if (failure.getCause() instanceof ClientException cause
          && cause.kind() == ClientException.Kind.UNSUPPORTED) {
        return Listing.of(Set.of()); // Apache Kafka has no restores.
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
  public Listing<Map<TopicPartition, End>> ends(List<TopicPartition> partitions) {
    return reader.ends(partitions, this).await().indefinitely().offsets();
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
