package io.gofka.cli.cluster;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.PlanOptions;
import io.gofka.client.connection.Failures;
import io.gofka.common.ApiException;
import io.gofka.common.Counts;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.common.Words;
import io.gofka.tools.admin.ClusterDescription;
import io.gofka.tools.admin.ClusterDescription.Node;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.doctor.WaitFindings;
import io.gofka.tools.election.Election;
import io.gofka.tools.election.ElectionAdmin;
import io.gofka.tools.election.ElectionAdmin.Preview;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Runs {@code gofka cluster elect-leaders --without}. Only the partitions of the preview get a
 * leader.
 */
final class ElectionRunner {
  /**
   * @param nodes ids or names
   * @param partitions of the topic; empty for all
   */
  record Choice(List<String> nodes, Optional<String> topic, List<Integer> partitions) {}

  private final ClientConnection connection;
  private final Choice choice;
  private final Set<Integer> without = new TreeSet<>();
  private final ElectionAdmin admin;
  private final Set<Integer> running;
  private final List<Election> waiting = new ArrayList<>();
  private final List<String> obstacles = new ArrayList<>();

  private ElectionRunner(ClientConnection connection, Tools tools, Choice choice) {
    this.connection = connection;
    this.choice = choice;
    ClusterDescription cluster =
        tools.connect().chain(tools.nodes()::describe).await().indefinitely();
    choice.nodes().forEach(node -> without.add(brokerId(cluster, node)));
    this.admin = new ElectionAdmin(tools, without, connection.timeout());
    this.running =
        cluster.nodes().stream()
            .filter(it -> it.broker().filter(role -> !role.fenced()).isPresent())
            .map(Node::id)
            .collect(Collectors.toSet());
  }

  /** Returns the exit code. */
  static int run(ClientConnection connection, Tools tools, Choice choice, PlanOptions options) {
    try {
      return new ElectionRunner(connection, tools, choice).askAndElect(options);
    } catch (RuntimeException failure) {
      if (!ElectionAdmin.isUnsupported(failure)) {
        throw failure;
      }
      return connection.fail(
          new CommandError(
              "UNSUPPORTED",
              "--without needs Gofka: %s. Start the missing brokers. Apache Kafka otherwise offers only unclean.leader.election.enable, which loses records."
                  .formatted(Failures.reason(failure))));
    }
  }

  /**
   * The controller judges an id that isn't listed: an unregistered broker may still have replicas.
   */
  private static int brokerId(ClusterDescription cluster, String word) {
    List<Node> brokers = cluster.nodes().stream().filter(it -> it.broker().isPresent()).toList();
    List<Integer> matches =
        brokers.stream()
            .filter(
                it -> word.equals(String.valueOf(it.id())) || it.name().equals(Optional.of(word)))
            .map(Node::id)
            .toList();
    if (matches.size() > 1) {
      throw new IllegalArgumentException(
          "'%s' is the id of a broker and the name of another; 'gofka cluster' shows the ids and names of %s"
              .formatted(word, Words.named("broker", matches)));
    }
    if (matches.size() == 1) {
      return matches.get(0);
    }
    if (word.matches("[0-9]{1,9}")) {
      return Integer.parseInt(word);
    }
    throw new ApiException(
        ErrorCode.BROKER_ID_NOT_REGISTERED,
        "there is no broker '%s'; the brokers are %s"
            .formatted(
                word,
                Words.list(
                    brokers.stream()
                        .map(it -> it.id() + it.name().map(name -> " (" + name + ")").orElse(""))
                        .toList())));
  }

  private int askAndElect(PlanOptions options) {
    List<Election> planned = plan();
    var report = new ElectionReport(without, planned);
    if (planned.isEmpty()) {
      String nothingWaits =
          "Nothing to do: no %spartition waits for %s."
              .formatted(
                  choice.topic().isPresent() ? "chosen " : "", Words.named("broker", without));
      return finish(
          waiting.isEmpty() && obstacles.isEmpty() ? nothingWaits : PlanOptions.UNCHANGED,
          report,
          0);
    }
    if (!options.confirms(connection, report::print)) {
      return finish(PlanOptions.UNCHANGED, report, 0);
    }
    List<TopicPartition> partitions = planned.stream().map(Election::partition).toList();
    if (!Set.copyOf(planned).containsAll(admin.preview(partitions).await().indefinitely())) {
      return connection.fail(
          new CommandError(
              "LOGS_CHANGED",
              "The available logs are no longer as shown, so no leader was elected. Run the command again."));
    }
    List<Election> elected = new ArrayList<>();
    admin
        .elect(partitions)
        .await()
        .indefinitely()
        .forEach(it -> (it.waits() ? waiting : elected).add(it));
    return finish(
        "Elected the leaders of " + Counts.of(elected.size(), "partition") + ".",
        new ElectionReport(without, elected),
        elected.size());
  }

  /**
   * Returns the elections to be confirmed, and notes why other partitions stay without a leader.
   */
  private List<Election> plan() {
    Preview preview = preview();
    List<Election> planned = new ArrayList<>();
    List<TopicPartition> readable = new ArrayList<>();
    for (Election each :
        preview.elections().stream().filter(it -> it.hasReplicaOn(without)).toList()) {
      // The broker may be named for another partition's sake, and have the best log here.
      if (choice.partitions().isEmpty() && each.hasAvailableLogOn(without, running)) {
        readable.add(each.partition());
      } else {
        (each.waits() ? waiting : planned).add(each);
      }
    }
    if (!readable.isEmpty()) {
      obstacles.add(
          WaitFindings.symptom(readable)
              + " A log that a running broker may still read is given up only with --topic and --partition. 'gofka doctor' says what the election waits for.");
    }
    if (preview.hidden() > 0) {
      obstacles.add(
          "Left out: "
              + Counts.of(preview.hidden(), "partition")
              + " without a leader. The user needs Describe on their topics.");
    }
    return planned;
  }

  private Preview preview() {
    List<TopicPartition> named =
        choice.partitions().stream()
            .distinct()
            .map(index -> new TopicPartition(choice.topic().orElseThrow(), index))
            .toList();
    return named.isEmpty()
        ? admin.preview(choice.topic()).await().indefinitely()
        : new Preview(admin.preview(named).await().indefinitely(), 0);
  }

  private int finish(String sentence, ElectionReport report, int changed) {
    connection.print(sentence, report.json(waiting, changed));
    new WaitFindings(running, without)
        .of(waiting)
        .forEach(it -> obstacles.add(it.text() + " " + it.remedy().orElseThrow()));
    obstacles.replaceAll(connection::withClusterOptions);
    return obstacles.isEmpty() ? 0 : connection.fail("NO_LEADER", obstacles, " ");
  }
}
