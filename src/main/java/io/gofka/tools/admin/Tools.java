package io.gofka.tools.admin;

import io.gofka.client.Admin;
import io.gofka.client.ConfigResource;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.OpenTransaction;
import io.gofka.client.admin.AdminCalls;
import io.gofka.client.admin.AdminParts;
import io.gofka.client.admin.ClientAdmin;
import io.gofka.client.admin.DescribedSetting;
import io.gofka.client.admin.HiddenTransactions;
import io.gofka.client.admin.Partial;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Fault;
import io.gofka.common.ApiException;
import io.gofka.common.HostPort;
import io.gofka.common.internals.Contexts;
import io.gofka.protocol.ApiMessage;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Administration beyond {@link Admin}, by subject: {@code tools.acls().create(added)}. Any thread
 * may call it.
 *
 * <p>Every operation fails with a {@link GofkaException}.
 */
public final class Tools {
  private final ClientAdmin admin;
  private final AdminParts parts;
  private final AdminCalls calls;
  private final Cluster cluster;

  private Tools(ClientAdmin admin) {
    this.admin = admin;
    this.parts = admin.parts();
    this.calls = parts.calls();
    this.cluster = calls.cluster();
  }

  /** Uses the connections of the client, and needs no closing. */
  public static Tools of(Gofka client) {
    return new Tools(ClientAdmin.of(client));
  }

  /** Opens connections of its own, until {@link #close}. */
  public static Tools of(Cluster cluster) {
    return new Tools(new ClientAdmin(cluster));
  }

  public Admin admin() {
    return admin;
  }

  public TopicAdmin topics() {
    return new TopicAdmin(parts);
  }

  public GroupAdmin groups() {
    return new GroupAdmin(parts);
  }

  public ClusterReader nodes() {
    return new ClusterReader(cluster);
  }

  public Voters voters() {
    return new Voters(cluster, nodes());
  }

  public Registrations registrations() {
    return new Registrations(cluster);
  }

  public PartitionAdmin partitions() {
    return new PartitionAdmin(cluster, parts.directories());
  }

  public ReplicationThrottle throttle() {
    return new ReplicationThrottle(parts);
  }

  public UserAdmin users() {
    return new UserAdmin(cluster);
  }

  public AclAdmin acls() {
    return new AclAdmin(cluster);
  }

  public UserGroupAdmin userGroups() {
    return new UserGroupAdmin(cluster);
  }

  public QuotaAdmin quotas() {
    return new QuotaAdmin(cluster);
  }

  public SettingsAdmin settings() {
    return new SettingsAdmin(parts);
  }

  public TopicChecks topicChecks() {
    return new TopicChecks(parts);
  }

  public MirrorAdmin mirrors() {
    return new MirrorAdmin(calls);
  }

  /** As {@link Admin#settings}, with what can be done with each. */
  public Uni<Map<String, DescribedSetting>> describeSettings(ConfigResource of) {
    return cluster.loop().uni(() -> parts.settings().describeFully(of));
  }

  /**
   * As {@link Admin#transactions}, without what silent brokers and offline partitions would add.
   */
  public Uni<Partial<List<OpenTransaction>>> transactions() {
    return admin.reachableTransactions();
  }

  /** Fails unless {@link #transactions} shows this user all transactional ids. */
  public Uni<Void> requireAllTransactionalIds() {
    return cluster.loop().uniWithCause(() -> new HiddenTransactions(calls).requireNone());
  }

  /**
   * For a client that a person waits for: its operations end at a {@link Fault}, and name it. Call
   * it before the first operation.
   *
   * @param timeout how long the person waits for an answer
   */
  public void watchForFaults(Duration timeout) {
    cluster.faults().switchOn(timeout.toMillis());
  }

  /** Fails with a {@link Fault} if no controller answers. */
  public Uni<Void> requireController() {
    return cluster.loop().uniWithCause(() -> cluster.repeat(cluster::requireController));
  }

  /** The brokers among these that earlier operations could not connect to. */
  public Uni<Map<Integer, Fault>> silentBrokers(Collection<Integer> ids) {
    return cluster
        .loop()
        .uni(
            () -> {
              Map<Integer, Fault> silent = new TreeMap<>();
              ids.forEach(
                  id -> cluster.faults().lastFailure(id).ifPresent(fault -> silent.put(id, fault)));
              return Future.succeededFuture(silent);
            });
  }

  /**
   * Fails with the error for a wait that has reached its limit, which names what the client waits
   * for.
   */
  public <T> Uni<T> timedOut(Duration limit) {
    return cluster
        .loop()
        .uni(
            () ->
                Future.failedFuture(
                    new GofkaException.Unavailable(
                        "No answer within "
                            + limit.toSeconds()
                            + " s."
                            + cluster.faults().waitingFor(),
                        null,
                        true)));
  }

  public Vertx vertx() {
    return cluster.loop().vertx();
  }

  /** Connects to the first address that answers. Unlike most operations, it tries only once. */
  public Uni<Void> connect() {
    return cluster.loop().uniWithCause(cluster::connect);
  }

  /** Needs no permission. Empty if the broker has none. */
  public Uni<String> clusterId() {
    return cluster
        .loop()
        .uniWithCause(
            () ->
                calls.metadata().map(answer -> Objects.requireNonNullElse(answer.clusterId(), "")));
  }

  /**
   * The answers of the running brokers; a broker that takes some seconds longer is missing. The
   * caller checks the error codes.
   */
  public <R extends ApiMessage> Uni<List<R>> askBrokers(Call<R> call) {
    return cluster
        .loop()
        .uniWithCause(() -> calls.repeat(call.key(), () -> calls.askBrokers(call)));
  }

  /** Sends a request to any broker, once. The caller checks the error code. */
  public <R extends ApiMessage> Uni<R> askOnce(Call<R> call) {
    return cluster.loop().uniWithCause(() -> cluster.askOnce(call));
  }

  /**
   * Sends a slow request that may safely be sent twice, and repeats it after a temporary failure.
   *
   * @param check throws an {@link ApiException} for an answer with an error
   * @param outage how long the request is repeated at least, from its first failure on; zero for a
   *     single attempt
   */
  public <R extends ApiMessage> Uni<R> askThroughOutage(
      Call<R> call, Consumer<R> check, Duration outage) {
    Supplier<Future<R>> attempt =
        () ->
            cluster
                .askOnce(call)
                .map(
                    answer -> {
                      check.accept(answer);
                      return answer;
                    });
    return cluster
        .loop()
        .uniWithCause(() -> calls.repeatWhile(call.key(), attempt, new Outage(outage)::goesOn));
  }

  /** Sends a request to one broker, once. The caller checks the error code. */
  public <R extends ApiMessage> Uni<R> askBroker(int brokerId, Call<R> call) {
    return cluster.loop().uniWithCause(() -> calls.send(brokerId, call));
  }

  /**
   * Asks the node at one address, with this client's TLS and login, on a connection of its own.
   *
   * @param question gets a cluster that knows only this address
   */
  public <T> Uni<T> atAddress(
      HostPort address, Duration limit, Function<Cluster, Future<T>> question) {
    return cluster
        .loop()
        .uniWithCause(
            () -> {
              Cluster single = new Cluster(cluster.loop(), List.of(address), cluster.settings());
              return Contexts.timeout(question.apply(single), limit.toMillis())
                  .eventually(single::close);
            });
  }

  /** After this time without an answer, a broker counts as missing; see {@link #watchForFaults}. */
  public Duration patience() {
    return Duration.ofMillis(cluster.faults().patienceMs(Integer.MAX_VALUE));
  }

  /** Fails the requests that have no answer yet. Call it on the client's event loop. */
  public Future<Void> close() {
    return admin.close();
  }
}
