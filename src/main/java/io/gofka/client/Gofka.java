package io.gofka.client;

import io.gofka.client.facade.Bridge;
import io.gofka.client.facade.ClientBuilder;
import io.gofka.client.facade.marker.NeedsSharedVertx;
import io.smallrye.common.annotation.CheckReturnValue;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.ClientSSLOptions;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * The connection to one Kafka cluster: sends, consumes, reads, administers. Make one per cluster
 * and share it; it may be used from any thread.
 *
 * <p>Answers arrive on the Vert.x context that subscribed; without one, on an event loop of the
 * client, which must not be blocked. {@link Builder#executor} chooses other threads. The jar {@code
 * gofka-client} has a Vert.x of its own, which sees no context of the application's.
 *
 * <p>The client uses no thread of Vert.x's worker pool, so your code may fill that pool and wait
 * there for the client. A {@code read} fails with an {@code IllegalStateException} when the
 * verticle that subscribed is undeployed.
 */
public interface Gofka extends Sender, AutoCloseable {
  /**
   * Connects without encryption and login, with all defaults. Returns at once: connections are
   * opened when they are needed, and opened again when they break. When no broker can be reached,
   * what is asked fails with {@link GofkaException.Unavailable}.
   *
   * @param bootstrap one or more brokers, as {@code host:port,host:port}
   */
  static Gofka connect(String bootstrap) {
    return builder(bootstrap).connect();
  }

  /** The same with settings. */
  static Builder builder(String bootstrap) {
    return new ClientBuilder(bootstrap);
  }

  /** The few settings that most applications need; all others by their Kafka names. */
  interface Builder {
    /**
     * Uses this Vert.x. Default: the one on whose context {@link #connect()} is called; without
     * one, a new Vert.x that is closed with the client. Closing a Vert.x closes its clients, after
     * the {@code stop()} of its verticles; undeploying a verticle closes none.
     *
     * <p>Not for the jar {@code gofka-client}: use {@link #callerExecutor} there.
     */
    @NeedsSharedVertx
    Builder vertx(Vertx vertx);

    /**
     * Runs answers, handlers and events on this executor instead of a Vert.x context, with the
     * context class loader of the thread that has subscribed or started. Blocking handlers keep
     * their own threads. The client doesn't shut the executor down.
     *
     * <p>It may have many threads: the signals of a {@code Multi}, the handler calls and events of
     * a consumer, and the answers to the sends of one thread still come one at a time, in their
     * order. Threads of the client run what it rejects, what it leaves when it is shut down, and
     * what it hasn't begun within 30 seconds.
     *
     * <p>A call that blocks therefore delays the following calls. The client's event loop then
     * calls only your functions for {@code partitionedBy} and {@code backoff}. Consumers don't end
     * with a verticle: close them in its {@code stop()}.
     */
    default Builder executor(Executor executor) {
      Objects.requireNonNull(executor, "executor");
      return callerExecutor(() -> executor);
    }

    /**
     * As {@link #executor}, with an executor for each subscription and start, such as the current
     * context of the application's own Vert.x. The later call of the two counts.
     *
     * @param ofCaller called on the thread that subscribes or starts; where it returns {@code
     *     null}, threads of the client are used
     */
    default Builder callerExecutor(Supplier<? extends Executor> ofCaller) {
      throw new UnsupportedOperationException("this builder takes no executor");
    }

    /**
     * Encrypts, and trusts what the options say. A broker's certificate must be for the name by
     * which the client reaches it, unless the options have an empty host name verification
     * algorithm. A certificate that is refused, by either side, fails what is asked with {@link
     * GofkaException.AccessDenied}.
     *
     * <p>Not for the jar {@code gofka-client}: use the JDK's types or {@link #properties} there.
     */
    @NeedsSharedVertx
    Builder tls(ClientSSLOptions options);

    /**
     * Encrypts with the keys and the trust of a context, such as one of Spring's {@code SslBundle}
     * or Quarkus' TLS registry. A broker's certificate must be for the name by which the client
     * reaches it, unless the property {@code ssl.endpoint.identification.algorithm} is empty.
     */
    default Builder tls(SSLContext context) {
      throw new UnsupportedOperationException("this builder takes no SSLContext");
    }

    /**
     * The same for certificates that change: asks at each new connection, on a thread that may be
     * blocked.
     */
    default Builder tls(Supplier<SSLContext> contexts) {
      throw new UnsupportedOperationException("this builder takes no SSLContext");
    }

    /**
     * The same with what {@link SSLContext#init} takes.
     *
     * @param keys null for no client certificate
     * @param trust null for the JVM's CAs
     */
    default Builder tls(KeyManager[] keys, TrustManager[] trust) {
      throw new UnsupportedOperationException("this builder takes no key and trust managers");
    }

    /**
     * Logs in by SASL, with the strongest mechanism that the broker offers of SCRAM-SHA-512,
     * SCRAM-SHA-256 and PLAIN; PLAIN only over TLS. A login that is refused fails what is asked
     * with {@link GofkaException.AccessDenied}.
     */
    Builder login(String user, String password);

    /**
     * The same for a password that changes: subscribes at each login, on a thread that may be
     * blocked, and waits up to 15 seconds. While the {@code Uni} fails or is slow, its last item
     * serves. Once a login has succeeded, one that is refused is tried again for a minute.
     */
    default Builder login(String user, Uni<String> password) {
      throw new UnsupportedOperationException("this builder takes no password that changes");
    }

    /**
     * Logs in by OAUTHBEARER, and gets the token as {@link #login(String, Uni)} gets a password; so
     * the {@code Uni} should keep a token that is costly to get. For OAuth's client credentials,
     * Kafka's settings in {@link #properties} are enough.
     */
    default Builder bearerToken(Uni<String> token) {
      throw new UnsupportedOperationException("this builder takes no token");
    }

    /**
     * Settings by the names that they have in Kafka's own clients, such as {@code linger.ms}.
     * {@link #connect()} refuses names that are unknown or that are said elsewhere (such as {@code
     * group.id}), tells where, and names all mistakes at once.
     */
    Builder properties(Map<String, ?> kafkaProperties);

    /**
     * Records metrics or spans, also of the Streams applications on this client. Call it once with
     * {@link MicrometerMetrics} and once with {@link OpenTelemetryTracing} for both; of two of a
     * kind, the later counts.
     */
    default Builder instrument(Instrumentation instrumentation) {
      throw new UnsupportedOperationException("this builder has no instrumentation");
    }

    /**
     * As {@link Gofka#connect(String)}.
     *
     * @throws IllegalArgumentException when a setting is wrong
     */
    Gofka connect();
  }

  /**
   * Sends a record that may be lost: nobody waits for it. A failure is logged, at most once a
   * second. When the buffer is full the record is dropped, which is a failure, too.
   */
  void sendAndForget(NewRecord record);

  /**
   * Describes a consumer of one topic; {@code start…} starts it. If the topic isn't there, the
   * consumer waits for it, and logs that.
   */
  <K, V> ConsumerBuilder<KafkaRecord<K, V>> consume(Topic<K, V> topic);

  /**
   * The same for several topics, each with its own codecs. If their types differ, the handler gets
   * what they have in common, and {@link KafkaRecord#topic()} tells which one it is.
   *
   * @throws IllegalArgumentException when there is no topic, or two have the same name
   */
  default <K, V> ConsumerBuilder<KafkaRecord<K, V>> consume(
      Collection<? extends Topic<? extends K, ? extends V>> topics) {
    throw new UnsupportedOperationException("this client takes no list of topics");
  }

  /**
   * The same for all topics whose whole name matches, those that are created later included.
   * Internal topics don't match, nor does the consumer's own topic for dead letters.
   */
  <K, V> ConsumerBuilder<KafkaRecord<K, V>> consume(Pattern topics, Codec<K> key, Codec<V> value);

  /**
   * Reads without a group, and goes on with new records until it is cancelled. Commits nothing.
   *
   * <p>The records of a partition come in their order, partitions are mixed. Only what the
   * subscriber asks for is fetched, with some records ahead.
   *
   * <p>If records are deleted before they are fetched, the stream fails with {@link
   * GofkaException.Refused} and the code {@code OFFSET_OUT_OF_RANGE}, and names their offsets.
   * Compaction is no such deletion.
   */
  @CheckReturnValue
  <K, V> Multi<KafkaRecord<K, V>> read(Topic<K, V> topic, Position from);

  /**
   * Reads a range, and completes at its end. It fails in the same way at deleted records, and also
   * if a partition is truncated meanwhile.
   *
   * @param to the first position that isn't read; {@link Position#latest()} is the end of the topic
   *     at the time of subscription
   */
  @CheckReturnValue
  <K, V> Multi<KafkaRecord<K, V>> read(Topic<K, V> topic, Position from, Position to);

  /** Reads a range of one partition. */
  @CheckReturnValue
  <K, V> Multi<KafkaRecord<K, V>> read(
      Topic<K, V> topic, int partition, Position from, Position to);

  /**
   * All or nothing: what {@code work} sends by the {@link Sender} that it is given can be read once
   * the {@code Uni} of {@code work} has completed and the transaction is committed. When it fails
   * or is cancelled, the transaction is aborted, and nobody who reads committed records (as this
   * client does) sees any of it. A send that fails aborts it, too, even if {@code work} recovers.
   * Cancelling no longer helps once the commit is sent.
   *
   * <p>{@code work} runs once per subscription. Subscribing again after a failure is safe, unless
   * {@link GofkaException.Unavailable#outcomeUnknown()}.
   *
   * <p>A transaction is also aborted when 90 % of {@code transaction.timeout.ms} have passed since
   * its first record. Each id keeps its own connections and buffer until the client is closed.
   * Consumers may see the records a moment after the answer.
   *
   * @param id the transactional id: the same after a restart, and used by one process at a time. A
   *     process that begins to use it ends open transactions of its predecessor, which then fails
   *     with {@link GofkaException.Fenced}. Transactions with one id wait for each other.
   */
  @CheckReturnValue
  <T> Uni<T> transaction(String id, Function<Sender, Uni<T>> work);

  /** Topics, groups and their offsets. */
  Admin admin();

  /**
   * Ends everything: consumers finish the records they are at and commit, buffered records are
   * sent, connections are closed. After 30 seconds, what is left is given up. Waits for it, except
   * on an event loop, in a handler and in an answer on its executor, where {@link #closed()} tells
   * when it is done. May be called again.
   */
  @Override
  void close();

  /** Completes when the client is closed. Doesn't close it. */
  @CheckReturnValue
  Uni<Void> closed();

  /**
   * For APIs that take a {@code Future}, such as verticles: subscribes at once. With the jar {@code
   * gofka-client}, use {@code Future.fromCompletionStage(uni.subscribeAsCompletionStage())}
   * instead.
   */
  @NeedsSharedVertx
  static <T> Future<T> toFuture(Uni<T> uni) {
    return Bridge.toFuture(uni);
  }

  /**
   * For APIs that return a {@code Future}, such as Vert.x clients: calls once per subscription.
   * With the jar {@code gofka-client}, use {@code Uni.createFrom().completionStage(() ->
   * call().toCompletionStage())} instead.
   */
  @NeedsSharedVertx
  static <T> Uni<T> toUni(Supplier<Future<T>> call) {
    return Bridge.toUni(call);
  }
}
