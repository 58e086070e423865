package io.gofka.cli.kubernetes;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.cluster.ClusterCommand;
import io.gofka.cli.config.ConfigsCommand;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.balance.Destinations;
import io.gofka.tools.balance.Goal;
import io.gofka.tools.balance.Proposal;
import io.gofka.tools.balance.Survey;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Runs the commands that an operator would run, so that a hook's log has their output and their
 * errors. The connection comes from variables such as {@code GOFKA_BOOTSTRAP}.
 */
record CommandLineBrokers(CommandLine caller) implements Brokers {
  private static final String CORDON = "cordoned.log.dirs";

  @Command(name = "question")
  private static final class Question<T> implements Callable<Integer> {
    @Mixin private ClientConnection connection;
    private final Function<Tools, Uni<T>> question;
    private T answer;

    Question(Function<Tools, Uni<T>> question) {
      this.question = question;
    }

    @Override
    public Integer call() {
      return connection.ask(question, given -> answer = given);
    }
  }

  @Override
  public SortedMap<Integer, String> registered() {
    SortedMap<Integer, String> names = new TreeMap<>();
    ask(tools -> tools.nodes().describe()).nodes().stream()
        .filter(node -> node.broker().isPresent())
        .forEach(node -> names.put(node.id(), node.name().orElse("")));
    return names;
  }

  @Override
  public SortedMap<String, Integer> replicationFactors() {
    SortedMap<String, Integer> factors = new TreeMap<>();
    var adding = ask(tools -> tools.partitions().addingReplicas());
    for (PartitionLayout each : ask(tools -> tools.partitions().list())) {
      int added = adding.getOrDefault(each.partition(), List.of()).size();
      factors.merge(each.partition().topic(), each.replicas().size() - added, Math::max);
    }
    return factors;
  }

  @Override
  public Optional<String> whyNoPlace(Set<Integer> leaving) {
    Survey survey = ask(tools -> Survey.of(tools, new Goal.Balance(Set.of())));
    Set<Integer> registered = new TreeSet<>(leaving);
    registered.retainAll(survey.brokers().keySet());
    Proposal drain = new Goal.Balance(registered).propose(survey);
    return survey.destinations().blocked(drain.load(), drain.plan()).stream()
        .map(Destinations.Blocked::why)
        .findFirst();
  }

  @Override
  public Map<Integer, Boolean> cordons() {
    return ask(tools -> tools.partitions().cordons());
  }

  @Override
  public void cordon(int id) {
    run(
        new ConfigsCommand(),
        "Broker " + id + " is not cordoned.",
        "set",
        "broker",
        "" + id,
        CORDON + "=*");
  }

  @Override
  public void liftCordon(int id) {
    run(
        new ConfigsCommand(),
        "Broker " + id + " keeps its cordon.",
        "unset",
        "broker",
        "" + id,
        CORDON);
  }

  @Override
  public void remove(int id) {
    run(
        new ClusterCommand(),
        "Broker "
            + id
            + " is not removed. Correct the cause and upgrade again, or go back to the former number of brokers.",
        "remove",
        "" + id,
        "--yes",
        "--if-exists");
  }

  private <T> T ask(Function<Tools, Uni<T>> question) {
    Question<T> command = new Question<>(question);
    run(command, "The cluster must answer before its brokers can change.");
    return command.answer;
  }

  private void run(Object command, String failure, String... arguments) {
    CommandLine line = new CommandLine(command).setCaseInsensitiveEnumValuesAllowed(true);
    if (line.setOut(caller.getOut()).setErr(caller.getErr()).execute(arguments) != 0) {
      throw new StepFailed(failure);
    }
  }
}
