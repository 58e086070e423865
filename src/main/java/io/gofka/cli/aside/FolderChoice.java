package io.gofka.cli.aside;

import io.gofka.cli.ClientConnection;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Words;
import io.gofka.tools.aside.BrokerFolder;
import io.gofka.tools.aside.SetAsideAdmin;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** The options that select set-aside folders. They may also stand before the subcommand. */
final class FolderChoice {
  @Option(names = "--broker", paramLabel = "ID", description = "Only the folders on this broker.")
  private Integer broker;

  @Option(names = "--topic", paramLabel = "TOPIC", description = "Only the folders of this topic.")
  private String topic;

  /** The connection notes each broker that can't be asked. */
  List<BrokerFolder> all(ClientConnection connection, SetAsideAdmin admin) {
    Optional<String> onlyTopic = Optional.ofNullable(topic).or(() -> connection.option("--topic"));
    Optional<Integer> onlyBroker =
        Optional.ofNullable(broker).or(() -> connection.option("--broker").map(Integer::valueOf));
    return connection.awaitKnown(admin.list(onlyBroker)).stream()
        .filter(folder -> onlyTopic.map(folder.listed().topic()::equals).orElse(true))
        .toList();
  }

  /** Fails unless each name is on exactly one broker. A copied disk repeats its names. */
  List<BrokerFolder> named(ClientConnection connection, SetAsideAdmin admin, List<String> names) {
    Map<String, List<BrokerFolder>> byName =
        all(connection, admin).stream().collect(Collectors.groupingBy(it -> it.listed().folder()));
    List<BrokerFolder> chosen = new ArrayList<>();
    for (String name : new LinkedHashSet<>(names)) {
      List<BrokerFolder> found = byName.getOrDefault(name, List.of());
      if (found.isEmpty()) {
        throw notFound(name, connection.isComplete());
      }
      List<Integer> brokers = found.stream().map(BrokerFolder::brokerId).distinct().toList();
      if (brokers.size() > 1) {
        throw connection.mistake(
            "The brokers %s have a folder %s: choose with --broker"
                .formatted(Words.list(brokers), name));
      }
      chosen.add(found.get(0));
    }
    return chosen;
  }

  private static ApiException notFound(String name, boolean haveAllAnswered) {
    String text = " no set-aside folder '" + name + "'; 'gofka set-aside' lists the folders";
    return haveAllAnswered
        ? new ApiException(ErrorCode.RESOURCE_NOT_FOUND, "there is" + text)
        : new ApiException(
            ErrorCode.BROKER_NOT_AVAILABLE,
            "some brokers or disks can't be asked, and the others have" + text);
  }
}
