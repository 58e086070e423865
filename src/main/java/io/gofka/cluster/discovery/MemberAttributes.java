package io.gofka.cluster.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.ClusterSecret;
import io.gofka.common.FoundNode;
import io.gofka.common.HostPort;
import io.gofka.common.Role;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How a node says who it is: as attributes of its member of the Hazelcast cluster. */
final class MemberAttributes {
  private static final String NODE_ID = "gofka.node-id";
  private static final String ROLES = "gofka.roles";
  private static final String ADDRESS = "gofka.address";
  private static final String SIGNATURES = "gofka.signatures";

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,249}");
  private static final Pattern HOST =
      Pattern.compile("[A-Za-z0-9._-]{1,255}|[0-9a-fA-F:.]{2,45}(%[A-Za-z0-9._-]{1,32})?");

  /** Longer values aren't even looked at. */
  private static final int MAX_LENGTH = 300;

  private static final int MAX_SHOWN = 50;

  private MemberAttributes() {}

  static Map<String, String> of(FoundNode node) {
    return Map.of(
        NODE_ID,
        node.nodeId(),
        ROLES,
        node.roles().stream()
            .map(role -> role.name().toLowerCase(Locale.ROOT))
            .sorted()
            .collect(Collectors.joining(",")),
        ADDRESS,
        node.address().toString());
  }

  /** With a signature by each value of the secret. */
  static Map<String, String> signed(FoundNode node, ClusterSecret secret) {
    Map<String, String> attributes = new HashMap<>(of(node));
    if (secret.isSet()) {
      attributes.put(SIGNATURES, String.join(",", signatures(attributes, secret)));
    }
    return attributes;
  }

  /**
   * Otherwise a stranger could have nodes connect to an address of its choice, and pass their
   * proofs of the secret on to a real node.
   *
   * @throws IllegalArgumentException when the member doesn't have the secret
   */
  static void requireSignature(Map<String, String> attributes, ClusterSecret secret) {
    if (!secret.isSet() || (!secret.required() && !attributes.containsKey(SIGNATURES))) {
      return;
    }
    if (!attributes.containsKey(SIGNATURES)) {
      throw new IllegalArgumentException("it has no server.cluster.secret, which is required");
    }
    for (String expected : signatures(attributes, secret)) {
      for (String given : attribute(attributes, SIGNATURES).split(",", -1)) {
        if (MessageDigest.isEqual(expected.getBytes(UTF_8), given.getBytes(UTF_8))) {
          return;
        }
      }
    }
    throw new IllegalArgumentException("it has another server.cluster.secret than this node");
  }

  private static List<String> signatures(Map<String, String> attributes, ClusterSecret secret) {
    byte[][] parts =
        Stream.of(NODE_ID, ROLES, ADDRESS)
            .map(name -> attribute(attributes, name).getBytes(UTF_8))
            .toArray(byte[][]::new);
    return secret.values().stream()
        .map(value -> ClusterSecret.sign(value, "gofka discovery", parts))
        .map(Base64.getEncoder()::encodeToString)
        .toList();
  }

  /**
   * Reads the attributes of another member, which may contain anything.
   *
   * @throws IllegalArgumentException when they aren't those of a node; the message says why
   */
  static FoundNode read(Map<String, String> attributes) {
    String nodeId = attribute(attributes, NODE_ID);
    if (!NAME.matcher(nodeId).matches()) {
      throw new IllegalArgumentException("not a name of a node: " + shown(nodeId));
    }
    return new FoundNode(nodeId, roles(attribute(attributes, ROLES)), address(attributes));
  }

  private static String attribute(Map<String, String> attributes, String name) {
    String value = attributes.get(name);
    if (value == null) {
      throw new IllegalArgumentException("no attribute " + name);
    }
    if (value.length() > MAX_LENGTH) {
      throw new IllegalArgumentException(name + " has " + value.length() + " characters");
    }
    return value;
  }

  /** Roles that only a later release has are left out. */
  private static Set<Role> roles(String text) {
    Set<Role> roles = EnumSet.noneOf(Role.class);
    List<String> names = List.of(text.split(",", -1));
    for (Role role : Role.values()) {
      if (names.contains(role.name().toLowerCase(Locale.ROOT))) {
        roles.add(role);
      }
    }
    if (roles.isEmpty()) {
      throw new IllegalArgumentException("no known role: " + shown(text));
    }
    return roles;
  }

  private static HostPort address(Map<String, String> attributes) {
    String text = attribute(attributes, ADDRESS);
    try {
      HostPort address = HostPort.parse(text);
      if (HOST.matcher(address.host()).matches() && address.port() > 0) {
        return address;
      }
    } catch (IllegalArgumentException malformed) {
      // Refused below, with the value shortened.
    }
    throw new IllegalArgumentException("not an address: " + shown(text));
  }

  /** For the log: short, in one line. */
  private static String shown(String text) {
    String plain = text.replaceAll("[^ -~]", "?");
    return '"' + (plain.length() > MAX_SHOWN ? plain.substring(0, MAX_SHOWN) + "…" : plain) + '"';
  }
}
