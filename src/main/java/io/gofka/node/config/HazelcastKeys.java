package io.gofka.node.config;

import static io.gofka.node.config.NodeKeyForms.ofPort;
import static io.gofka.platform.config.KeyBuilder.ofForm;

import io.gofka.common.HostPort;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.KeySection;
import java.util.List;

/**
 * The settings below {@code hazelcast.}, which say where the nodes look for each other. They belong
 * to {@link NodeKeys#ALL}.
 */
final class HazelcastKeys {
  /** Stands in {@link #MEMBERS} for {@link #PORT}. */
  static final int SAME_PORT = 0;

  static final KeySection KEYS = new KeySection("Discovery");

  static final ConfigKey<Integer> PORT =
      KEYS.add(
          ofPort("hazelcast.port", "5701", 1),
          "Port at which this node answers others that look for it, at the address in"
              + " server.address.");

  static final ConfigKey<List<HostPort>> MEMBERS =
      KEYS.add(
          ofForm(
              "hazelcast.members",
              null,
              "a list of hosts, each with or without a port",
              text -> NodeKeyForms.addresses(text, SAME_PORT)),
          "Where to look for other nodes; one that is running is enough, and a node may name itself."
              + " Without a port, hazelcast.port is meant.");

  static final ConfigKey<String> SERVICE =
      KEYS.add(
          ofForm("hazelcast.service", null, "a host name", NodeKeyForms::host),
          "DNS name of a headless service in Kubernetes, which has the addresses of all nodes. They"
              + " must have the same hazelcast.port.");

  static final ConfigKey<HostPort> MULTICAST =
      KEYS.add(
          ofForm(
              "hazelcast.multicast",
              "224.2.2.3:54327",
              "a multicast address with a port, such as 224.2.2.3:54327",
              NodeKeyForms::multicast),
          "Where the nodes look for each other if neither hazelcast.members nor hazelcast.service is"
              + " set. Most clouds and container networks have no multicast.");

  static final ConfigKey<String> GROUP =
      KEYS.add(
          ofForm(
              "hazelcast.group",
              "gofka",
              "a name of up to 249 letters, digits, dots, underscores and dashes",
              NodeKeyForms::name),
          "Only nodes with the same value find each other.");

  private HazelcastKeys() {}
}
