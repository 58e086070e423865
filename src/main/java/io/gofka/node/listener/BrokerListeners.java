package io.gofka.node.listener;

import static io.gofka.platform.config.BrokerNetworkKeys.LISTENERS;
import static io.gofka.platform.config.BrokerNetworkKeys.MAX_CONNECTIONS_PER_IP_OVERRIDES;

import io.gofka.broker.network.ConnectionLimits;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.Role;
import io.gofka.common.ShellCommand;
import io.gofka.metadata.command.Alteration;
import io.gofka.metadata.command.Alteration.Change;
import io.gofka.metadata.command.Alteration.Replacement;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.ImageShell;
import io.gofka.node.StartException;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.BrokerConfigs;
import io.gofka.platform.config.ConfigAlterations;
import io.gofka.platform.config.ConfigError;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.Listener;
import io.gofka.platform.config.SecurityProtocol;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * Opens the broker's listeners and sets its connection limits, from the configuration file and the
 * dynamic settings that were altered before the start or while the broker runs.
 *
 * <p>An alteration sent to this broker is tested before it is stored ({@link
 * CommandAddresses#CHECK_ALTERATION}). A stored value that can't be applied changes nothing while
 * the broker runs. At the start, those stored listeners are opened that can be; if there are none,
 * those of the file: without any listener, the stored value could not be corrected.
 *
 * <p>Confined to one event loop.
 */
public final class BrokerListeners {
  private static final Logger LOG = Loggers.of(BrokerListeners.class);

  private final Vertx vertx;
  private final Bus bus;
  private final Set<Role> roles;
  private final int brokerId;
  private final BrokerConfig configured;
  private final KafkaListeners listeners;
  private final Consumer<List<Listener>> onChanged;
  private volatile ClusterImage image = ClusterImage.EMPTY;
  private Future<Void> lastChange = Future.succeededFuture();
  private boolean open;

  /**
   * @param configured settings of the file and the environment
   * @param onChanged called with the open listeners and their ports when they change after the
   *     start
   */
  public BrokerListeners(
      Vertx vertx,
      Bus bus,
      Set<Role> roles,
      int brokerId,
      BrokerConfig configured,
      KafkaListeners listeners,
      Consumer<List<Listener>> onChanged) {
    this.vertx = vertx;
    this.bus = bus;
    this.roles = roles;
    this.brokerId = brokerId;
    this.configured = configured;
    this.listeners = listeners;
    this.onChanged = onChanged;
  }

  /**
   * Opens the listeners and then follows the metadata. Called on the event loop of this object.
   *
   * @param secondPort an advertised port at which the first configured listener is to be open too
   */
  public Future<Void> open(Optional<Integer> secondPort) {
    return new ImageShell(bus)
        .follow(first -> image = first, this::onChange)
        .compose(
            first -> {
              List<Map<String, String>> stored = stored();
              return openFirst(config())
                  .compose(
                      opened -> secondPort.map(this::openSecond).orElse(Future.succeededFuture()))
                  .compose(opened -> catchUp(stored));
            })
        .compose(caughtUp -> bus.serve(CommandAddresses.CHECK_ALTERATION, this::check));
  }

  /** Applies what was altered while the listeners were being opened. */
  private Future<Void> catchUp(List<Map<String, String>> held) {
    List<Map<String, String>> stored = stored();
    if (stored.equals(held)) {
      open = true;
      return Future.succeededFuture();
    }
    BrokerConfig config = config();
    return limit(config).compose(next -> change(config)).compose(changed -> catchUp(stored));
  }

  /** Dynamic settings of this broker, and of all brokers. */
  private List<Map<String, String>> stored() {
    return List.of(image.overrides(own()), image.overrides(all()));
  }

  private ConfigResource own() {
    return ConfigResource.broker(brokerId);
  }

  private static ConfigResource all() {
    return ConfigResource.ALL_BROKERS;
  }

  /** The broker's settings, with the dynamic ones. From any thread. */
  public BrokerConfig config() {
    return config(image.overrides(own()), image.overrides(all()));
  }

  private BrokerConfig config(Map<String, String> ofBroker, Map<String, String> ofAll) {
    return configured.withDynamic(ofAll, ofBroker);
  }

  private List<Listener> wanted(BrokerConfig config) {
    return NodeListeners.of(config, roles).brokers();
  }

  // ---- at the start

  private Future<Void> openFirst(BrokerConfig config) {
    return limits(config)
        .recover(
            cause -> {
              if (config
                  .get(MAX_CONNECTIONS_PER_IP_OVERRIDES)
                  .equals(configured.get(MAX_CONNECTIONS_PER_IP_OVERRIDES))) {
                return Future.failedFuture(new StartException(cause.getMessage()));
              }
              LOG.error(
                  "{}. The value of the configuration file is used until that is corrected",
                  cause.getMessage());
              return limits(configured);
            })
        .compose(
            limits -> {
              listeners.gate().limit(limits);
              return wanted(config).equals(wanted(configured))
                  ? listeners.change(wanted(configured))
                  : openStored(config);
            });
  }

  /** The start goes on without that port: a proxy for the listener may have it. */
  private Future<Void> openSecond(int port) {
    Listener first = configured.get(LISTENERS).get(0);
    return listeners
        .openAlsoAt(first, port)
        .onSuccess(
            opened -> {
              if (listeners.secondPort().isPresent()) {
                LOG.info("The listener {} is open at its advertised port {} too", first, port);
              }
            })
        .otherwise(
            cause -> {
              LOG.warn(
                  "The advertised port {} has to lead to port {}. {}",
                  port,
                  first.port(),
                  cause.getMessage());
              return null;
            });
  }

  private Future<Void> openStored(BrokerConfig config) {
    List<String> failures = new ArrayList<>(mistakes(config));
    Future<Void> all = Future.succeededFuture();
    if (failures.isEmpty()) {
      for (Listener stored : wanted(config)) {
        all =
            all.compose(next -> listeners.change(with(listeners.configured(), stored), config))
                .otherwise(
                    cause -> {
                      failures.add(String.valueOf(cause.getMessage()));
                      return null;
                    });
      }
    }
    return all.compose(
        tried -> {
          if (failures.isEmpty()) {
            return Future.succeededFuture();
          }
          return listeners.configured().isEmpty()
              ? listeners
                  .change(wanted(configured))
                  .onSuccess(opened -> logCorrection(failures))
                  .recover(
                      cause ->
                          Future.failedFuture(
                              new StartException(
                                  String.join(" ", failures)
                                      + " This is the dynamic value stored for this broker. The"
                                      + " value of the configuration file can't be used either: "
                                      + cause.getMessage())))
              : Future.succeededFuture().onSuccess(opened -> logCorrection(failures)).mapEmpty();
        });
  }

  private void logCorrection(List<String> failures) {
    LOG.error(
        "{} This is the dynamic value of listeners; broker {} listens at {} instead. Alter the"
            + " value, or delete it to use that of the configuration file: {}",
        String.join(" ", failures),
        brokerId,
        listeners.actual(),
        ShellCommand.of(
            "kafka-configs.sh --bootstrap-server %s --alter --entity-type brokers --entity-name %s --delete-config listeners",
            listeners.bootstrapAddresses().get(0), brokerId));
  }

  private static List<Listener> with(List<Listener> some, Listener another) {
    List<Listener> more = new ArrayList<>(some);
    more.add(another);
    return more;
  }

  // ---- while it runs

  private void onChange(ImageChange change) {
    image = change.image();
    if (open
        && (change.changedConfigs().contains(own()) || change.changedConfigs().contains(all()))) {
      BrokerConfig config = config();
      lastChange = lastChange.transform(before -> limit(config)).compose(next -> change(config));
    }
  }

  private Future<Void> limit(BrokerConfig config) {
    return limits(config)
        .onSuccess(listeners.gate()::limit)
        .onFailure(
            cause -> LOG.error("{}. The connection limits are unchanged", cause.getMessage()))
        .transform(done -> Future.succeededFuture());
  }

  private Future<Void> change(BrokerConfig config) {
    List<String> mistakes = mistakes(config);
    if (Set.copyOf(wanted(config)).equals(Set.copyOf(listeners.configured()))) {
      return Future.succeededFuture();
    }
    Future<Void> changed =
        mistakes.isEmpty()
            ? listeners.change(wanted(config), config)
            : Future.failedFuture(String.join("; ", mistakes));
    return changed
        .onSuccess(
            done -> {
              LOG.info("Broker {} now listens at {}", brokerId, listeners.actual());
              onChanged.accept(listeners.actual());
            })
        .otherwise(
            cause -> {
              LOG.error("The listeners are unchanged: {}", cause.getMessage());
              return null;
            });
  }

  // ---- checks of alterations that are not stored yet

  /** Fails with INVALID_REQUEST when this broker can't apply the alteration. */
  private Future<Void> check(Alteration alteration) {
    boolean ofAll = alteration.resource().equals(all());
    Map<String, String> before = image.overrides(alteration.resource());
    Map<String, String> after =
        switch (alteration) {
          case Change change ->
              ConfigAlterations.altered(change.resource(), before, change.operations(), configured);
          case Replacement replacement ->
              ConfigAlterations.replaced(
                  replacement.resource(), replacement.overrides(), configured);
        };
    BrokerConfig next =
        ofAll ? config(image.overrides(own()), after) : config(after, image.overrides(all()));
    List<String> mistakes = mistakes(next);
    if (!mistakes.isEmpty()) {
      return Future.failedFuture(refusal(String.join("; ", mistakes)));
    }
    return limits(next)
        .compose(known -> vertx.executeBlocking(() -> checkPorts(next)))
        .recover(cause -> Future.failedFuture(refusal(cause.getMessage())));
  }

  private static ApiException refusal(String message) {
    return new ApiException(ErrorCode.INVALID_REQUEST, message);
  }

  /** A port of a listener that is open now will be free when the listener is replaced. */
  private Void checkPorts(BrokerConfig config) {
    Set<Integer> ours =
        Stream.concat(
                listeners.actual().stream().map(Listener::port), listeners.secondPort().stream())
            .collect(Collectors.toSet());
    for (Listener listener : wanted(config)) {
      if (!listeners.configured().contains(listener)) {
        ListenerTls.check(config, List.of(listener));
        int port = ours.contains(listener.port()) ? 0 : listener.port();
        PortCheck.open(new Listener(listener.name(), listener.host(), port));
      }
    }
    return null;
  }

  private List<String> mistakes(BrokerConfig config) {
    List<String> mistakes =
        new ArrayList<>(
            BrokerConfigs.listenerMistakes(config).stream().map(ConfigError::message).toList());
    NodeListeners next = NodeListeners.of(config, roles);
    if (next.brokers().isEmpty()) {
      mistakes.add("listeners must contain a listener for clients of the broker");
    }
    if (!next.controllers().equals(NodeListeners.of(configured, roles).controllers())) {
      mistakes.add("the controller's listeners can't be altered while the node runs");
    }
    Map<String, SecurityProtocol> fixed = listeners.protocols();
    for (Listener ofFile : configured.get(LISTENERS)) {
      fixed.put(ofFile.name(), configured.listener(ofFile.name()).securityProtocol());
    }
    fixed.forEach(
        (name, protocol) -> {
          if (config.securityProtocolOf(name).orElse(protocol) != protocol) {
            mistakes.add(
                "the security protocol of " + name + " can't be altered: it is " + protocol);
          }
        });
    return mistakes;
  }

  private Future<ConnectionLimits> limits(BrokerConfig config) {
    return vertx.executeBlocking(
        () -> {
          try {
            return ConnectionSettings.limits(config, wanted(config));
          } catch (UnknownHostException unknown) {
            throw new IllegalArgumentException(
                "max.connections.per.ip.overrides contains an unknown host: "
                    + unknown.getMessage(),
                unknown);
          }
        });
  }
}
