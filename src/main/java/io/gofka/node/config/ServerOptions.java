package io.gofka.node.config;

import static io.gofka.node.config.GivenSettings.ADVERTISED;
import static io.gofka.node.config.GivenSettings.CONTROLLER_NAMES;
import static io.gofka.node.config.GivenSettings.LISTENERS;
import static io.gofka.node.config.NodeConfigReader.KAFKA;

import io.gofka.common.Role;
import io.gofka.platform.config.BrokerNetworkKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The options of {@code gofka server}, which take precedence over the file and the variables. An
 * option is refused if other settings would undo a part of its effect.
 *
 * @param port of the listener for Kafka's clients
 * @param data the folder for all of the node's data
 */
public record ServerOptions(Optional<Integer> port, Optional<String> data) {
  private static final Origin PORT = new Origin.Other("option --port");
  private static final Origin DATA = new Origin.Other("option --data");

  void addTo(GivenSettings given) {
    port.ifPresent(number -> addPort(number, given));
    data.ifPresent(folder -> addData(folder, given));
  }

  /** Only a broker opens listeners for clients. */
  Optional<Mistake> conflictWith(NodeValues values) {
    if (port.isEmpty() || values.roles().contains(Role.BROKER)) {
      return Optional.empty();
    }
    return Optional.of(
        Mistake.inFile(
            PORT,
            "the port is for Kafka's clients, but this node is no broker; leave out the option."
                + " The setting server.port has the port for other nodes"));
  }

  /** The listener keeps its name and its host. */
  private static void addPort(int port, GivenSettings given) {
    String value =
        given.kafka(LISTENERS).or(BrokerNetworkKeys.LISTENERS::defaultText).orElseThrow();
    List<String> listeners = new ArrayList<>(List.of(value.strip().split("\\s*,\\s*")));
    int[] forClients =
        IntStream.range(0, listeners.size())
            .filter(i -> !given.list(CONTROLLER_NAMES).contains(nameOf(listeners.get(i))))
            .toArray();
    if (given.kafka(ADVERTISED).isPresent()) {
      refuse(given, PORT, ADVERTISED, "tells clients a port");
    } else if (forClients.length != 1) {
      refuse(given, PORT, LISTENERS, "has " + forClients.length + " listeners for clients");
    } else {
      listeners.set(forClients[0], listeners.get(forClients[0]).replaceFirst(":\\d+$", ":" + port));
      given.put(
          new Setting(
              KAFKA + LISTENERS, String.join(",", listeners), PORT, Setting.Form.PROPERTIES));
    }
  }

  private static String nameOf(String listener) {
    return listener.split(":", 2)[0].toUpperCase(Locale.ROOT);
  }

  private static void addData(String folder, GivenSettings given) {
    for (String name : List.of("log.dirs", "log.dir", NodeValues.METADATA_LOG_DIR)) {
      if (given.kafka(name).isPresent()) {
        refuse(given, DATA, name, "names the place of the data");
        return;
      }
    }
    given.put(new Setting(NodeKeys.DATA_DIR.name(), folder, DATA, Setting.Form.YAML));
  }

  private static void refuse(GivenSettings given, Origin option, String name, String reason) {
    Origin where = given.find(KAFKA + name).map(Setting::where).orElse(Origin.byDefault());
    given.refuse(
        option,
        "%s (%s) %s; change that setting, and leave out the option".formatted(name, where, reason));
  }
}
