package io.gofka.streams.access;

import io.gofka.client.ConfigResource;
import io.gofka.client.GofkaException;
import io.gofka.client.Position;
import io.gofka.client.Setting;
import io.gofka.client.admin.ClientAdmin;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Failures;
import io.gofka.client.connection.NodeConnections;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.facade.Bridge;
import io.gofka.client.facade.ClientParts;
import io.gofka.client.fetch.OffsetLookup;
import io.gofka.client.group.Membership;
import io.gofka.client.group.StableOffsets;
import io.gofka.client.group.Subscription;
import io.gofka.client.observe.Observer;
import io.gofka.client.send.Producer;
import io.gofka.client.transaction.Transactions;
import io.gofka.client.value.Place;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.TopicToCreate;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.streams.task.InputOffset;
import io.gofka.streams.task.TopicShape;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/** A real cluster, through the parts of a client. */
final class KafkaCluster implements ClusterAccess {
  /** What the formats of batch and record add to a record that is alone in its batch, at most. */
  private static final int FORMAT_BYTES = 128;

  /** Compression adds less than one byte to so many that it can't compress. */
  private static final int BYTES_PER_ADDED_BYTE = 1_000;

  private final ClientParts client;
  private final ClientAdmin admin;
  private final String application;
  private final Threads threads;
  private final Cluster cluster;
  private final InstanceSettings settings;

  /** Not the user's: a query must not wait for its linger, or behind its records. */
  private final Producer producer;

  private final StableOffsets offsets;
  private final OffsetLookup committed;
  private final OffsetLookup uncommitted;
  private final List<Supplier<Future<Void>>> toClose = new ArrayList<>();

  KafkaCluster(ClientParts client, ClientAdmin admin, String application, Threads threads) {
    this.client = client;
    this.admin = admin;
    this.application = application;
    this.threads = threads;
    this.cluster = client.cluster();
    this.settings = new InstanceSettings(client);
    this.offsets = new StableOffsets(cluster, application);
    NodeConnections lookups = cluster.connections();
    this.committed = new OffsetLookup(cluster, true, Optional.of(lookups));
    this.uncommitted = new OffsetLookup(cluster, false, Optional.of(lookups));
    this.producer = new Producer(cluster, settings.sending());
    toClose.add(() -> producer.close(0));
    toClose.add(offsets::close);
    toClose.add(lookups::close);
  }

  @Override
  public boolean isReached() {
    return cluster.isReached();
  }

  @Override
  public Observer observer() {
    return cluster.loop().observer();
  }

  @Override
  public Future<Map<String, TopicShape>> describe(Collection<String> topics) {
    Map<String, TopicShape> shapes = new TreeMap<>();
    List<Future<TopicShape>> asked =
        topics.stream()
            .map(
                topic ->
                    shape(topic)
                        .map(shape -> shapes.put(topic, shape))
                        .recover(KafkaCluster::unlessUnknown))
            .toList();
    return translated(Future.all(asked).map(shapes));
  }

  private Future<TopicShape> shape(String topic) {
    return cluster
        .refreshNow(topic)
        .compose(layout -> settingsOf(topic).map(all -> shape(layout.partitions().size(), all)));
  }

  private TopicShape shape(int partitions, Map<String, Setting> all) {
    int ofTopic = value(all, "max.message.bytes").map(Integer::valueOf).orElse(Integer.MAX_VALUE);
    int limit = Math.min(ofTopic, client.sending().maxRequestBytes());
    String policy = value(all, "cleanup.policy").orElse("");
    return new TopicShape(
        partitions,
        limit - FORMAT_BYTES - limit / BYTES_PER_ADDED_BYTE,
        policy.contains("delete"),
        policy.contains("compact"),
        value(all, "delete.retention.ms")
            .map(Long::valueOf)
            .orElse(TopicShape.DEFAULT_DELETE_RETENTION_MS));
  }

  private static Optional<String> value(Map<String, Setting> all, String key) {
    return Optional.ofNullable(all.get(key)).flatMap(Setting::value);
  }

  /**
   * A user who may not see it has only {@code max.request.size}, whose default fits that of the
   * brokers. So has a topic that is too new for the broker that is asked.
   */
  private Future<Map<String, Setting>> settingsOf(String topic) {
    return Bridge.toFuture(admin.settings(ConfigResource.topic(topic)))
        .map(Map::copyOf)
        .recover(
            cause ->
                cause instanceof GofkaException.AccessDenied
                        || cause instanceof GofkaException.Refused
                    ? Future.succeededFuture(Map.of())
                    : Future.failedFuture(cause));
  }

  private static <T> Future<T> unlessUnknown(Throwable cause) {
    return cause instanceof ApiException refused
            && refused.errorCode() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
        ? Future.succeededFuture()
        : Future.failedFuture(cause);
  }

  @Override
  public Future<Void> create(String topic, int partitions, Map<String, String> topicSettings) {
    return Bridge.toFuture(
        admin.ensureTopic(
            new TopicToCreate(topic, partitions, OptionalInt.empty(), topicSettings)));
  }

  @Override
  public Future<Map<TopicPartition, LogEnds>> ends(Collection<TopicPartition> partitions) {
    var starts = uncommitted.earliest(partitions);
    var stable = committed.latest(partitions);
    var written = uncommitted.latest(partitions);
    Map<String, Future<TopicLayout>> topics = new HashMap<>();
    partitions.forEach(each -> topics.computeIfAbsent(each.topic(), this::current));
    return translated(
        Future.all(starts, stable, written, Future.all(List.copyOf(topics.values())))
            .map(
                all -> {
                  Map<TopicPartition, LogEnds> ends = new HashMap<>();
                  // The three answers are of different moments.
                  written
                      .result()
                      .forEach(
                          (partition, end) ->
                              ends.put(
                                  partition,
                                  new LogEnds(
                                      topics.get(partition.topic()).result().id(),
                                      Math.min(end, starts.result().get(partition)),
                                      Math.min(end, stable.result().get(partition)),
                                      end)));
                  return ends;
                }));
  }

  /**
   * Offsets are asked for by name, so they don't show that a known id is out of date. A broker that
   * doesn't know the topic may only be behind; if it is gone, its leaders tell that.
   */
  private Future<TopicLayout> current(String topic) {
    Future<TopicLayout> known = cluster.topic(topic);
    return cluster
        .refreshNow(topic)
        .recover(cause -> unlessUnknown(cause).compose(unknown -> known));
  }

  @Override
  public Future<Map<TopicPartition, Long>> offsetsAt(
      Position position, Collection<TopicPartition> partitions) {
    return translated(committed.find(partitions, Place.of(position)));
  }

  @Override
  public Future<Void> deleteRecordsBefore(Map<TopicPartition, Long> starts) {
    return Bridge.toFuture(admin.deleteRecordsBefore(starts));
  }

  @Override
  public Future<Map<TopicPartition, InputOffset>> committedOffsets(
      Collection<TopicPartition> partitions) {
    return translated(offsets.fetch(partitions, InputOffset::parse));
  }

  @Override
  public Future<Map<TopicPartition, InputOffset>> recentOffsets(
      Collection<TopicPartition> partitions) {
    return translated(offsets.fetchAny(partitions, InputOffset::parse));
  }

  @Override
  public Future<Void> send(List<EncodedRecord> records) {
    return producer.sendList(records).mapEmpty();
  }

  @Override
  public Reading read(Reading.Listener listener) {
    var reading = new KafkaReading(cluster, settings.fetching(), threads, listener);
    toClose.add(reading::close);
    return reading;
  }

  @Override
  public Member join(Set<String> topics, Optional<String> instanceId, Member.Listener listener) {
    var membership =
        new Membership(
            application, instanceId, new Subscription.ToTopics(topics), new Place.Earliest(), "");
    var member = new KafkaMember(cluster, membership, settings.group(), listener);
    toClose.add(member::close);
    threads.onLoop(member::join); // The listener may need what this call returns.
    return member;
  }

  @Override
  public Commits commits(String transactionalId, Member member) {
    var transactions = new Transactions(cluster, settings.sending(), settings.transactions());
    var commits =
        new KafkaCommits(transactions, transactionalId, application, (KafkaMember) member);
    toClose.add(commits::close);
    return commits;
  }

  @Override
  public Future<Void> close() {
    List<Supplier<Future<Void>>> open = List.copyOf(toClose);
    toClose.clear();
    return Future.join(open.stream().map(Supplier::get).toList()).mapEmpty();
  }

  private static <T> Future<T> translated(Future<T> answer) {
    return answer.recover(cause -> Future.failedFuture(Failures.toUser(cause)));
  }
}
