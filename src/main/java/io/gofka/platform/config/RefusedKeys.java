package io.gofka.platform.config;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Names that are no broker settings but belong to plug-ins, single listeners or earlier releases.
 * They are refused in a node's file rather than ignored, because users expect them to have an
 * effect.
 */
final class RefusedKeys {
  private record Refusal(Pattern names, String reason) {
    Refusal(String names, String reason) {
      this(Pattern.compile(names), reason);
    }
  }

  static final String GONE = "Kafka 4 doesn't have it any more";

  /** Settings of earlier releases that can be ignored, so that old files can be used. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          "zookeeper\\.(?!connect$|metadata\\.migration\\.enable$).*|inter\\.broker\\.protocol\\.version"
              + "|log\\.message\\.(format\\.version|downconversion\\.enable)"
              + "|offsets\\.commit\\.required\\.acks|broker\\.id\\.generation\\.enable"
              + "|reserved\\.broker\\.max\\.id|controlled\\.shutdown\\.(max\\.retries"
              + "|retry\\.backoff\\.ms)|leader\\.imbalance\\.per\\.broker\\.percentage"
              + "|password\\.encoder\\..+|metrics\\.jmx\\..+|auto\\.include\\.jmx\\.reporter"
              + "|group\\.(coordinator\\.new\\.enable|share\\.(enable|max\\.groups))"
              + "|(eligible\\.leader\\.replicas|unstable\\.metadata\\.versions)\\.enable"
              + "|metadata\\.log\\.segment\\.min\\.bytes"
              + "|log\\.message\\.timestamp\\.difference\\.max\\.ms");

  /** Settings of earlier releases that were replaced by others. */
  private static final List<Refusal> REPLACED =
      List.of(
          // Several brokers with the same ZooKeeper would each start a cluster of their own.
          new Refusal(
              "zookeeper\\.connect",
              GONE
                  + ". Remove it for a single node; several nodes find each other by"
                  + " server.cluster.peers"),
          new Refusal("port|host\\.name", GONE + "; both are part of listeners"),
          new Refusal(
              "advertised\\.(port|host\\.name)", GONE + "; both are part of advertised.listeners"),
          new Refusal(
              "zookeeper\\.metadata\\.migration\\.enable",
              GONE + ", and Gofka takes over no metadata from ZooKeeper"),
          new Refusal(
              "control\\.plane\\.listener\\.name",
              GONE + "; controller.listener.names takes its place"));

  private static final List<Refusal> REFUSALS =
      List.of(
          new Refusal(
              "delegation\\.token\\.master\\.key",
              GONE + "; delegation.token.secret.key takes its place"),
          new Refusal(
              "(listener\\.name\\..+\\.)?(sasl|security|delegation\\.token|authorizer|principal)\\..*",
              "there is no such security setting"),
          new Refusal(
              "listener\\.name\\..*",
              "only connection limits and the settings of TLS and SASL can be made for a single"
                  + " listener, with its name in lower case; without this prefix, a setting applies"
                  + " to all"),
          new Refusal(
              "config\\.providers\\..*|.*\\.policy\\.class\\.name",
              "Gofka loads no classes of Kafka's plug-in interfaces"));

  private RefusedKeys() {}

  /** Whether a setting is refused, also as a dynamic one. */
  static boolean isRefused(String name) {
    return BrokerConfigs.KEYS.find(name).isEmpty()
        && REFUSALS.stream().anyMatch(refusal -> refusal.names().matcher(name).matches());
  }

  /** Whether an earlier release had this setting and it can be ignored. */
  static boolean isIgnored(String name) {
    return HARMLESS.matcher(name).matches();
  }

  /** The mistake of using this name; empty when it isn't one of these. */
  static Optional<ConfigError> error(String name, String value) {
    return Stream.concat(REFUSALS.stream(), REPLACED.stream())
        .filter(refusal -> refusal.names().matcher(name).matches())
        .findFirst()
        .filter(refusal -> BrokerConfigs.KEYS.find(name).isEmpty())
        .map(
            refusal -> {
              boolean secret = name.matches("(ssl|sasl|listener\\.name|delegation)\\..*");
              return ConfigError.badName(
                  name,
                  secret ? "[hidden]" : value,
                  refusal.reason(),
                  "Configuration " + name + " is not accepted: " + refusal.reason());
            });
  }
}
