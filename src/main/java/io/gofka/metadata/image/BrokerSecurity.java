package io.gofka.metadata.image;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What a broker demands of its clients. Nodes that aren't brokers demand the same at their page.
 *
 * <p>It is part of the features that the broker registers, under names that never get a level. A
 * controller of an earlier release keeps those in its records and snapshots, and would drop a field
 * that it doesn't know. A broker of such a release registers none, so nothing outdated remains.
 *
 * @param authorizer whether it checks permissions
 * @param loginListeners names of its listeners that demand SASL or a client certificate
 */
public record BrokerSecurity(boolean authorizer, Set<String> loginListeners) {
  private static final String AUTHORIZER = "gofka.security.authorizer";
  private static final String LOGIN_AT = "gofka.security.login.";
  private static final VersionRange NO = new VersionRange((short) 0, (short) 0);
  private static final VersionRange YES = new VersionRange((short) 1, (short) 1);

  public BrokerSecurity {
    loginListeners = Set.copyOf(loginListeners);
  }

  /** Empty for a broker of an earlier release, and for the only node of a cluster. */
  public static Optional<BrokerSecurity> of(BrokerImage broker) {
    return Optional.ofNullable(broker.features().get(AUTHORIZER))
        .map(
            authorizer ->
                new BrokerSecurity(
                    authorizer.equals(YES),
                    broker.features().keySet().stream()
                        .filter(name -> name.startsWith(LOGIN_AT))
                        .map(name -> name.substring(LOGIN_AT.length()))
                        .collect(Collectors.toSet())));
  }

  /** The features to register, with this in place of what they say about security. */
  public Map<String, VersionRange> addedTo(Map<String, VersionRange> features) {
    Map<String, VersionRange> all = new TreeMap<>(features);
    all.keySet().removeIf(name -> name.startsWith(LOGIN_AT));
    all.put(AUTHORIZER, authorizer ? YES : NO);
    loginListeners.forEach(listener -> all.put(LOGIN_AT + listener, YES));
    return all;
  }
}
