package io.gofka.node;

import io.gofka.broker.api.ApiRegistry;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.ControllerApis;
import io.gofka.broker.api.LocalImage;
import io.gofka.broker.api.audit.RequestAudit;
import io.gofka.broker.network.NetworkAddresses;
import io.gofka.broker.network.RequestRelay;
import io.gofka.common.tls.FileTls;
import io.gofka.metadata.image.EffectiveConfigs;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.node.config.ImageListener;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.listener.BrokerListeners;
import io.gofka.node.listener.ConnectionSettings;
import io.gofka.node.listener.KafkaListeners;
import io.gofka.node.listener.LeadershipWatchVerticle;
import io.gofka.node.listener.NodeListeners;
import io.gofka.node.listener.QuotaVerticle;
import io.gofka.node.login.FirstUserSetup;
import io.gofka.node.login.ListenerWarnings;
import io.gofka.node.login.NodePortWarning;
import io.gofka.node.login.SaslListeners;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.Listener;
import io.gofka.platform.quota.ClientQuotas;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The Kafka listeners of a node: those of its broker, and the controller's for Kafka's tools. */
final class NodeClients {
  private final NodeContext node;
  private final BrokerConfig kafka;
  private final NodeConfig config;
  private final NodeTraffic traffic;
  private final NodeRegistration registration;
  private final NodeListeners configured;
  private final List<String> bootstrapAddresses = new CopyOnWriteArrayList<>();
  private final ListenerWarnings warnings = new ListenerWarnings();
  private final ClientQuotas quotas;
  private final AtomicBoolean quotasStarted = new AtomicBoolean();
  private final NodePortWarning portWarning;
  private final List<KafkaListeners> allListeners = new CopyOnWriteArrayList<>();
  private volatile KafkaListeners ofBroker;
  private volatile BrokerListeners altering;

  NodeClients(NodeContext node, NodeTraffic traffic, NodeRegistration registration) {
    this.node = node;
    this.config = node.config();
    this.kafka = config.kafka();
    this.portWarning = new NodePortWarning(config);
    this.traffic = traffic;
    this.quotas = QuotaVerticle.quotas(kafka);
    this.registration = registration;
    this.configured = NodeListeners.of(kafka, config.server().roles());
  }

  NodeListeners configured() {
    return configured;
  }

  /** Those of the broker that are open now. */
  List<Listener> ofBrokers() {
    return ofBroker.actual();
  }

  /** Those of the broker, with the dynamic ones. Known once it listens. */
  BrokerConfig settings() {
    return altering.config();
  }

  /** The keys of the broker's and the controller's open listeners, by name. */
  Map<String, FileTls> tls() {
    Map<String, FileTls> keys = new HashMap<>();
    allListeners.forEach(listeners -> keys.putAll(listeners.tls()));
    return keys;
  }

  List<String> bootstrapAddresses() {
    return List.copyOf(bootstrapAddresses);
  }

  /**
   * Opens the broker's listeners; completes with their actual ports.
   *
   * @param apis creates the handlers of one data loop
   * @param announce called with the open listeners when they have changed later
   * @param beforeOpening called when the handlers answer relayed requests, and no port is open yet
   */
  Future<List<Listener>> listen(
      int brokerId,
      Function<BrokerContext, ApiRegistry> apis,
      Consumer<List<Listener>> announce,
      Supplier<Future<Void>> beforeOpening) {
    return prepare(brokerId, apis)
        .compose(prepared -> answerDashboards(prepared.handlers(0)).map(prepared))
        .compose(prepared -> beforeOpening.get().map(prepared))
        .compose(
            prepared -> {
              ofBroker = prepared;
              BrokerListeners opening =
                  new BrokerListeners(
                      node.vertx(),
                      node.bus(),
                      config.server().roles(),
                      brokerId,
                      kafka,
                      prepared,
                      announce.andThen(changed -> warn(brokerId, changed)));
              altering = opening;
              return node.stages()
                  .loops()
                  .callOnControlLoop(() -> opening.open(ImageListener.secondPort(config)))
                  .map(opened -> actual(prepared))
                  .onSuccess(opened -> warn(brokerId, opened));
            });
  }

  /** Sends clients to other brokers if these take over. Called when the broker listens. */
  Future<Void> watchLeaderships() {
    return node.stages()
        .control(
            new LeadershipWatchVerticle(node.bus(), config.server().nodeId(), ofBroker.gate()));
  }

  /** Warns about open listeners: these of the broker, and the controller's. */
  private void warn(int id, List<Listener> ofBrokers) {
    List<Listener> all =
        Stream.concat(ofBrokers.stream(), configured.controllers().stream()).toList();
    node.bus()
        .request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage())
        .onSuccess(
            image -> {
              BrokerConfig now = new EffectiveConfigs(kafka, id).broker(image);
              warnings.check(now, all, image);
              portWarning.check(now);
            });
  }

  /**
   * Creates the first users, and opens the controller's listeners for Kafka's tools, if there are
   * any. Called before {@link #listen}, when the node has registered.
   */
  Future<Void> listenForTools(int id) {
    Map<String, String> firstUsers = config.login().firstUsers();
    return (firstUsers.isEmpty()
            ? Future.<Void>succeededFuture()
            : FirstUserSetup.run(node.vertx(), node.bus(), firstUsers))
        .compose(created -> openForTools(id))
        .onSuccess(
            opened -> {
              if (!config.server().isBroker()) {
                warn(id, List.of());
              }
            });
  }

  private Future<Void> openForTools(int id) {
    List<Listener> wanted = configured.controllers();
    return wanted.isEmpty()
        ? Future.succeededFuture()
        : listenForTools(wanted, id)
            .compose(
                opened ->
                    opened.equals(wanted)
                        ? Future.succeededFuture()
                        : registration.controller(opened, OptionalInt.of(id)).mapEmpty());
  }

  private Future<List<Listener>> listenForTools(List<Listener> wanted, int id) {
    return prepare(id, ControllerApis::create)
        .compose(
            prepared ->
                node.vertx()
                    .executeBlocking(() -> ConnectionSettings.limits(kafka, wanted))
                    .onSuccess(prepared.gate()::limit)
                    .compose(limited -> prepared.change(wanted))
                    // On a broker, clients should not use the controller's listeners as bootstrap
                    // addresses.
                    .map(
                        opened ->
                            config.server().isBroker() ? prepared.actual() : actual(prepared)));
  }

  /** The requests of dashboards with a login don't come through a listener. */
  private Future<Void> answerDashboards(ApiRegistry ofFirstLoop) {
    return node.stages()
        .loops()
        .callOnDataLoop(
            0,
            () ->
                node.bus()
                    .serve(
                        NetworkAddresses.RELAYED_REQUEST,
                        request -> new RequestRelay(ofFirstLoop, quotas).answer(request)));
  }

  private List<Listener> actual(KafkaListeners opened) {
    bootstrapAddresses.addAll(opened.bootstrapAddresses());
    return opened.actual();
  }

  private Future<KafkaListeners> prepare(int id, Function<BrokerContext, ApiRegistry> apis) {
    Future<Void> limited =
        quotasStarted.getAndSet(true)
            ? Future.succeededFuture()
            : node.stages()
                .control(new QuotaVerticle(node.bus(), id, kafka.withNodeId(id), quotas));
    List<LocalImage> images = new ArrayList<>();
    for (int loop = 0; loop < node.stages().loops().dataLoops(); loop++) {
      images.add(new LocalImage(node.bus(), id, kafka.withNodeId(id)));
    }
    return limited
        .compose(
            next ->
                KafkaListeners.prepare(
                    kafka,
                    quotas,
                    node.stages(),
                    traffic.byLoop(),
                    new SaslListeners(node.bus(), node.audit(), loop -> images.get(loop).image()),
                    loop -> apis(loop, images.get(loop), id, apis)))
        .onSuccess(allListeners::add);
  }

  /** Creates the handlers of one data loop, with an image that is updated on that loop. */
  private Future<ApiRegistry> apis(
      int loop, LocalImage local, int id, Function<BrokerContext, ApiRegistry> apis) {
    RequestAudit audit = new RequestAudit(node.audit());
    BrokerContext context =
        new BrokerContext(node.vertx(), node.bus(), id, node.shards(), local::image, local::config)
            .withStanding(local::standing)
            .withQuotas(quotas)
            .withTraffic(traffic.topics(loop))
            .withAuthorizer(node.permissions().authorizer())
            .withAudit(audit);
    return node.stages()
        .loops()
        .callOnDataLoop(loop, local::follow)
        .map(following -> audit.around(apis.apply(context)));
  }
}
