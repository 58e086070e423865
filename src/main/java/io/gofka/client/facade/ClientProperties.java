package io.gofka.client.facade;

import io.gofka.client.fetch.FetchSettings;
import io.gofka.common.SimilarName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** All settings that a client accepts by their Kafka names. */
final class ClientProperties {
  private ClientProperties() {}

  /** By the headings under which they are documented. */
  static Map<String, List<Property<?>>> sections() {
    Map<String, List<Property<?>>> sections = new LinkedHashMap<>();
    sections.put("Connections", ConnectionProperties.ALL);
    sections.put("TLS and login", SecurityProperties.ALL);
    sections.put("Sending", SendProperties.ALL);
    sections.put("Consuming and reading", FetchProperties.ALL);
    sections.put("Groups", GroupProperties.ALL);
    sections.put("Transactions", TransactionProperties.ALL);
    return sections;
  }

  /** Reads them; mistakes are added to the others, and leave the defaults. */
  static ClientConfig read(GivenProperties given) {
    List<String> accepted =
        sections().values().stream().flatMap(List::stream).map(Property::name).toList();
    given
        .values()
        .forEach(
            (name, value) -> {
              if (!accepted.contains(name)
                  && !SecurityProperties.covers(name)
                  && !OtherProperties.isAlwaysSo(name, value)) {
                given.mistake(
                    name, OtherProperties.instead(name).orElseGet(() -> unknown(accepted, name)));
              }
            });
    FetchSettings reading = FetchProperties.read(given);
    return new ClientConfig(
        ConnectionProperties.read(given, reading.maxBytes()),
        SendProperties.read(given),
        reading,
        GroupProperties.read(given),
        TransactionProperties.read(given));
  }

  private static String unknown(List<String> accepted, String name) {
    List<String> known = new ArrayList<>(accepted);
    known.addAll(OtherProperties.names().keySet());
    Optional<String> similar = SimilarName.among(known, name);
    return "is unknown" + similar.map(meant -> "; did you mean " + meant + "?").orElse("");
  }
}
