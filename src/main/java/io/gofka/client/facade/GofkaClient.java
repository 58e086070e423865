package io.gofka.client.facade;

import io.gofka.client.Admin;
import io.gofka.client.Codec;
import io.gofka.client.ConsumerBuilder;
import io.gofka.client.Gofka;
import io.gofka.client.KafkaRecord;
import io.gofka.client.NewRecord;
import io.gofka.client.Position;
import io.gofka.client.Sender;
import io.gofka.client.SentRecord;
import io.gofka.client.Topic;
import io.gofka.client.admin.ClientAdmin;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.Cluster;
import io.gofka.client.consume.ConsumerParts;
import io.gofka.client.consume.Consumers;
import io.gofka.client.fetch.Reader;
import io.gofka.client.group.Subscription;
import io.gofka.client.observe.Observer;
import io.gofka.client.send.Producer;
import io.gofka.client.transaction.Transactions;
import io.gofka.client.value.Place;
import io.gofka.client.value.TypedRecord;
import io.gofka.client.value.TypedTopic;
import io.gofka.common.Clock;
import io.gofka.common.HostPort;
import io.gofka.common.internals.Contexts;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** A {@link Gofka}: passes each call to the part that does it, and closes the parts in order. */
final class GofkaClient implements Gofka {
  private final ClientLoop loop;
  private final Producer producer;
  private final Transactions transactions;
  private final Reader reader;
  private final Consumers consumers;
  private final ClientAdmin admin;
  private final ClientParts parts;
  private final Lifecycle lifecycle;

  /**
   * @param ownsVertx whether nobody else uses this Vert.x, so that it is closed with the client
   * @param given names of the properties that the user has set
   */
  GofkaClient(
      List<HostPort> bootstrap,
      Vertx vertx,
      boolean ownsVertx,
      Optional<Supplier<? extends Executor>> executor,
      Observer observer,
      ClientConfig config,
      Set<String> given,
      int closeMs) {
    Context context = Contexts.create(vertx);
    this.loop = new ClientLoop(vertx, context, executor, observer);
    Cluster cluster = new Cluster(loop, bootstrap, config.connections());
    this.producer = new Producer(cluster, config.sending());
    this.transactions = new Transactions(cluster, config.sending(), config.transactions());
    this.reader = new Reader(cluster, config.reading());
    this.consumers =
        new Consumers(
            new ConsumerParts(
                cluster, config.consuming(), config.groups(), producer, transactions));
    this.admin = new ClientAdmin(cluster);
    this.parts =
        new ClientParts(
            cluster,
            new Dependents(loop),
            reader,
            config.sending(),
            config.consuming(),
            config.groups(),
            config.transactions(),
            given);
    this.lifecycle =
        new Lifecycle(
            loop,
            ownsVertx,
            new Lifecycle.Parts(
                ms -> Future.join(consumers.close(ms), parts.dependents().close()).mapEmpty(),
                this::closeProducers,
                ms -> {
                  observer.meters().close();
                  return Future.join(reader.close(), admin.close())
                      .eventually(cluster::close)
                      .mapEmpty();
                }),
            closeMs);
  }

  ClientParts parts() {
    return parts;
  }

  /** The work of a transaction may still use the producer. */
  private Future<Void> closeProducers(long timeoutMs) {
    long endMs = Clock.SYSTEM.nowMs() + timeoutMs;
    return transactions
        .close(timeoutMs * 3 / 4)
        .eventually(() -> producer.close(endMs - Clock.SYSTEM.nowMs()));
  }

  @Override
  public Uni<SentRecord> send(NewRecord record) {
    return producer.send(record);
  }

  @Override
  public Multi<SentRecord> sendAll(Multi<NewRecord> records) {
    return ifOpen(() -> producer.sendAll(records));
  }

  @Override
  public void sendAndForget(NewRecord record) {
    loop.requireOpen();
    producer.sendAndForget(record);
  }

  @Override
  public <K, V> ConsumerBuilder<KafkaRecord<K, V>> consume(Topic<K, V> topic) {
    TypedTopic<K, V> typed = TypedTopic.of(topic);
    return consumers.consume(new Subscription.ToTopic(typed.name()), typed.key(), typed.value());
  }

  @Override
  public <K, V> ConsumerBuilder<KafkaRecord<K, V>> consume(
      Collection<? extends Topic<? extends K, ? extends V>> topics) {
    return consumers.consume(topics);
  }

  @Override
  public <K, V> ConsumerBuilder<KafkaRecord<K, V>> consume(
      Pattern topics, Codec<K> key, Codec<V> value) {
    return consumers.consume(new Subscription.ToPattern(topics), key, value);
  }

  @Override
  public <K, V> Multi<KafkaRecord<K, V>> read(Topic<K, V> topic, Position from) {
    return read(topic, OptionalInt.empty(), from, Optional.empty());
  }

  @Override
  public <K, V> Multi<KafkaRecord<K, V>> read(Topic<K, V> topic, Position from, Position to) {
    return read(topic, OptionalInt.empty(), from, Optional.of(Place.of(to)));
  }

  @Override
  public <K, V> Multi<KafkaRecord<K, V>> read(
      Topic<K, V> topic, int partition, Position from, Position to) {
    return read(topic, OptionalInt.of(partition), from, Optional.of(Place.of(to)));
  }

  private <K, V> Multi<KafkaRecord<K, V>> read(
      Topic<K, V> topic, OptionalInt partition, Position from, Optional<Place> to) {
    Multi<KafkaRecord<K, V>> records =
        reader.read(TypedTopic.of(topic), partition, Place.of(from), to);
    Observer observer = loop.observer();
    return ifOpen(
        () ->
            observer.hasMeters()
                ? records.invoke(record -> observer.onRead(((TypedRecord<K, V>) record).stored()))
                : records);
  }

  /** Asks when somebody subscribes: the client may be closed by then. */
  private <T> Multi<T> ifOpen(Supplier<Multi<T>> stream) {
    return Multi.createFrom()
        .deferred(
            () -> {
              loop.requireOpen();
              return stream.get();
            });
  }

  @Override
  public <T> Uni<T> transaction(String id, Function<Sender, Uni<T>> work) {
    return transactions.run(id, work);
  }

  @Override
  public Admin admin() {
    return admin;
  }

  @Override
  public void close() {
    lifecycle.close();
    if (lifecycle.mayBlock() && !consumers.isInHandler() && !parts.dependents().isWorking()) {
      lifecycle.await();
    }
  }

  @Override
  public Uni<Void> closed() {
    return lifecycle.whenClosed();
  }
}
