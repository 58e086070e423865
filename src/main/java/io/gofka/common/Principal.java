package io.gofka.common;

import java.util.Optional;
import java.util.Set;

/**
 * The identity that a request is sent with. Its text has Kafka's form: {@code User:alice}.
 *
 * @param type {@code User}, unless the authentication has other types
 * @param name from the authentication
 * @param tokenGroups the groups in the bearer token of the login; absent if the login has no claim
 *     for groups. They count in {@code equals}, so that no cache mixes up two logins of a user. To
 *     compare users, compare {@link #withoutGroups}
 */
public record Principal(String type, String name, Optional<Set<String>> tokenGroups) {
  private static final String USER = "User";
  private static final String GROUP = "Group";
  private static final String MIRROR = "Mirror";
  private static final String CLUSTER_FILE = "ClusterFile";
  private static final String BALANCER = "Balancer";

  /** A client without authentication. */
  public static final Principal ANONYMOUS = new Principal(USER, "ANONYMOUS");

  public Principal {
    if (type.isEmpty() || type.indexOf(':') >= 0) {
      throw new IllegalArgumentException("a principal's type is a word, not \"" + type + "\"");
    }
  }

  public Principal(String type, String name) {
    this(type, name, Optional.empty());
  }

  /**
   * Parses {@code User:alice}.
   *
   * @throws IllegalArgumentException when the type and the colon are missing
   */
  public static Principal parse(String text) {
    int colon = text.indexOf(':');
    if (colon <= 0) {
      throw new IllegalArgumentException(
          "\""
              + text
              + "\" is not a principal: write its type, a colon and its name, as in User:alice");
    }
    return new Principal(text.substring(0, colon), text.substring(colon + 1));
  }

  /** The members of a user group, as ACLs and {@code super.users} name them. */
  public static Principal ofGroup(String name) {
    return new Principal(GROUP, name);
  }

  /**
   * A mirror in its own cluster, where it may do everything. No client can have this identity:
   * every login, certificate and delegation token gives the type {@code User}.
   */
  public static Principal ofMirror(String name) {
    return new Principal(MIRROR, name);
  }

  /** A node that applies its cluster file. As for a mirror, no client can have this identity. */
  public static Principal ofClusterFile(String nodeId) {
    return new Principal(CLUSTER_FILE, nodeId);
  }

  /** The broker that keeps the cluster balanced. No client can have this identity either. */
  public static Principal ofBalancer(int brokerId) {
    return new Principal(BALANCER, Integer.toString(brokerId));
  }

  /** This user after a login with a bearer token that names these groups. */
  public Principal withTokenGroups(Set<String> groups) {
    return new Principal(type, name, Optional.of(Set.copyOf(groups)));
  }

  /** The user alone, as ACLs and settings name it. */
  public Principal withoutGroups() {
    return tokenGroups.isEmpty() ? this : new Principal(type, name);
  }

  /** Whether this is a part of a node, which may do everything. */
  public boolean isPartOfNode() {
    return isMirror() || type.equals(CLUSTER_FILE) || type.equals(BALANCER);
  }

  public boolean isGroup() {
    return type.equals(GROUP);
  }

  public boolean isMirror() {
    return type.equals(MIRROR);
  }

  @Override
  public String toString() {
    return type + ":" + name;
  }
}
