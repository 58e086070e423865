package io.gofka.dashboard.login;

import static io.gofka.platform.config.BrokerNetworkKeys.LISTENERS;

import io.gofka.common.Principal;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.BrokerSecurity;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ScramCredentialImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.Listener;
import io.gofka.platform.config.SaslConfig;
import io.gofka.platform.security.Authorizer;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.platform.security.Verdict;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whether the HTTP server needs a login, and who could log in. Follows the metadata, where the
 * brokers record what they demand of clients. Confined to one thread.
 */
public final class LoginRule {
  private static final String NO_AUTHORIZER =
      "The brokers check permissions, but this node has no authorizer, so its page shows nothing."
          + " Set kafka.authorizer.class.name and kafka.super.users as on the brokers and restart"
          + " it, or use the page of a broker.";

  private final BrokerConfig configured;
  private final String selfNodeId;
  private final boolean isBroker;
  private final Optional<Boolean> setting;
  private final Supplier<ClusterImage> images;
  private List<Map<String, String>> overrides = List.of(Map.of(), Map.of());
  private BrokerConfig config;

  /**
   * @param setting true if a login is needed whatever the listeners are; false if none is needed
   *     for brokers that record nothing
   */
  public LoginRule(
      BrokerConfig configured,
      String selfNodeId,
      boolean isBroker,
      Optional<Boolean> setting,
      Supplier<ClusterImage> images) {
    this.configured = configured;
    this.config = configured;
    this.selfNodeId = selfNodeId;
    this.isBroker = isBroker;
    this.setting = setting;
    this.images = images;
  }

  /** Whether these settings alone ask for a login. */
  public static boolean isRequiredBy(BrokerConfig config) {
    return hasAuthorizer(config)
        || config.get(LISTENERS).stream().anyMatch(each -> config.needsLogin(each.name()));
  }

  private static boolean hasAuthorizer(BrokerConfig config) {
    return config.hasAuthorizer();
  }

  /** What other brokers demand counts too, so that a controller's page is no way around them. */
  public boolean isRequired() {
    return setting.orElse(false)
        || isRequiredBy(configured)
        || isRequiredBy(config())
        || brokers()
            .anyMatch(broker -> listeners(broker).anyMatch(name -> needsLogin(broker, name)))
        || lacksAuthorizer()
        || uncertainty().isPresent();
  }

  /** For a broker that records nothing, the name of the listener is all that is known. */
  private boolean needsLogin(BrokerImage broker, String listener) {
    return broker
        .facts()
        .security()
        .map(security -> security.loginListeners().contains(listener))
        .orElseGet(() -> config().needsLogin(listener));
  }

  /** Why the page shows nothing to anybody; empty when it does. */
  Optional<String> closure() {
    return lacksAuthorizer()
        ? Optional.of(NO_AUTHORIZER)
        : uncertainty()
            .map(
                why ->
                    "This page is closed as long as the node doesn't know whether the brokers need a"
                        + " login: "
                        + why
                        + ". Use the page of a broker, or set http.login on this node to true or"
                        + " false.");
  }

  /** Why this node doesn't know whether a login is needed. A broker knows its own listeners. */
  Optional<String> uncertainty() {
    if (isBroker || setting.isPresent() || isRequiredBy(configured)) {
      return Optional.empty();
    }
    ClusterImage image = images.get();
    if (image.clusterId().isEmpty()) {
      return Optional.of("it has no metadata from a controller yet");
    }
    if (image.brokers().isEmpty()) {
      // Without brokers and users there is nothing to protect.
      return ScramCredentialImage.users(image).isEmpty()
          ? Optional.empty()
          : Optional.of("no broker is registered");
    }
    return brokers()
        .filter(broker -> broker.facts().security().isEmpty())
        .findFirst()
        .map(broker -> "the registration of broker " + broker.id() + " doesn't say");
  }

  /**
   * Whether the brokers may apply ACLs, and this node can't. A broker without an authorizer allows
   * everything at its listeners, and so at its page.
   */
  private boolean lacksAuthorizer() {
    if (isBroker || hasAuthorizer()) {
      return false;
    }
    boolean hasAcls = !images.get().acls().isEmpty();
    return images.get().brokers().isEmpty()
        ? hasAcls
        : brokers()
            .anyMatch(
                broker ->
                    broker.facts().security().map(BrokerSecurity::authorizer).orElse(hasAcls));
  }

  /** The node's authorizer, which allows nothing while there is a {@link #closure}. */
  public Authorizer restrict(Authorizer own) {
    return new Authorizer() {
      @Override
      public boolean may(
          Principal user, InetAddress host, Operation operation, ResourceType type, String name) {
        return closure().isEmpty() && own.may(user, host, operation, type, name);
      }

      @Override
      public boolean maySomewhere(
          Principal user, InetAddress host, Operation operation, ResourceType type) {
        return closure().isEmpty() && own.maySomewhere(user, host, operation, type);
      }

      @Override
      public Verdict explain(
          Principal user, InetAddress host, Operation operation, ResourceType type, String name) {
        return closure().isEmpty()
            ? own.explain(user, host, operation, type, name)
            : Authorizer.super.explain(user, host, operation, type, name);
      }

      @Override
      public Set<String> groupsOf(Principal user) {
        return own.groupsOf(user);
      }
    };
  }

  public String clusterId() {
    return images.get().clusterId();
  }

  public boolean hasAuthorizer() {
    return hasAuthorizer(configured);
  }

  /** The listeners of the brokers that admit clients without authentication. */
  public List<String> openListeners() {
    return brokers()
        .flatMap(broker -> listeners(broker).filter(name -> !needsLogin(broker, name)))
        .distinct()
        .sorted()
        .toList();
  }

  private Stream<BrokerImage> brokers() {
    return images.get().brokers().values().stream();
  }

  private static Stream<String> listeners(BrokerImage broker) {
    return broker.endpoints().stream().map(BrokerImage.Endpoint::listener);
  }

  /** The Kafka settings of this node, with the dynamic ones. */
  public BrokerConfig config() {
    ClusterImage image = images.get();
    Map<String, String> own =
        image.brokers().values().stream()
            .filter(broker -> broker.nodeId().equals(selfNodeId))
            .findFirst()
            .<Map<String, String>>map(broker -> image.overrides(ConfigResource.broker(broker.id())))
            .orElse(Map.of());
    List<Map<String, String>> now = List.of(image.overrides(ConfigResource.ALL_BROKERS), own);
    if (!now.equals(overrides)) {
      config = configured.withDynamic(now.get(0), own);
      overrides = now;
    }
    return config;
  }

  /** What is stored of a user's password. It changes with the password. */
  public List<ScramCredentialImage> credentials(String user) {
    return ScramCredentialImage.of(images.get(), user);
  }

  /** The SCRAM users, and the PLAIN users of this node. A name may come twice. */
  public Stream<String> passwordUsers() {
    return Stream.concat(plainUsers().stream(), ScramCredentialImage.users(images.get()).stream());
  }

  /** The SCRAM users that a node's settings have named, now or earlier. */
  public Stream<String> firstUsers() {
    ClusterImage image = images.get();
    return ScramCredentialImage.users(image).stream()
        .filter(
            user ->
                image.scramCredentials().containsKey(ScramCredentialImage.Key.ofFirstUser(user)));
  }

  /** The first listener of this node that takes bearer tokens. */
  Optional<String> bearerListener() {
    return configured.get(LISTENERS).stream()
        .map(Listener::name)
        .filter(name -> configured.listener(name).securityProtocol().sasl())
        .filter(name -> new SaslConfig(configured.listener(name)).bearer().isPresent())
        .findFirst();
  }

  /** Those in the {@code sasl.jaas.config} of a listener of this node. */
  public Set<String> plainUsers() {
    return configured.get(LISTENERS).stream()
        .map(listener -> configured.listener(listener.name()))
        .filter(listener -> listener.securityProtocol().sasl())
        .flatMap(listener -> new SaslConfig(listener).plainUsers().keySet().stream())
        .collect(Collectors.toSet());
  }
}
