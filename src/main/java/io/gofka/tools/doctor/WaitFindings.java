package io.gofka.tools.doctor;

import io.gofka.common.ShellCommand;
import io.gofka.common.TopicPartition;
import io.gofka.common.WaitReason;
import io.gofka.common.Words;
import io.gofka.tools.election.Election;
import io.gofka.tools.election.Election.LogState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says why partitions have no leader. Each remedy begins with the way that loses no record. */
public final class WaitFindings {
  private static final int MAX_EXPLAINED = 10;

  private record Advice(String why, String remedy) {}

  private final Set<Integer> running;
  private final Set<Integer> givenUp;

  /**
   * @param running the brokers that aren't fenced
   * @param givenUp the brokers that the elections have left out
   */
  public WaitFindings(Set<Integer> running, Set<Integer> givenUp) {
    this.running = running;
    this.givenUp = givenUp;
  }

  /** Partitions with the same cause and remedy share a finding. */
  public List<Finding> of(List<Election> elections) {
    Map<Advice, List<TopicPartition>> explained = new LinkedHashMap<>();
    List<TopicPartition> others = new ArrayList<>();
    for (Election election : elections) {
      Advice advice = advice(election);
      if (explained.size() < MAX_EXPLAINED) {
        explained.putIfAbsent(advice, new ArrayList<>());
      }
      explained.getOrDefault(advice, others).add(election.partition());
    }
    if (!others.isEmpty()) {
      explained.put(
          new Advice(
              "These partitions wait for other reasons.",
              "Follow the remedies above, then run 'gofka doctor' again."),
          others);
    }
    List<Finding> findings = new ArrayList<>();
    explained.forEach(
        (advice, partitions) ->
            findings.add(
                Finding.failure(
                    Check.REPLICAS,
                    Cause.NO_LEADER,
                    symptom(partitions) + " " + advice.why(),
                    advice.remedy())));
    return findings;
  }

  public static String symptom(List<TopicPartition> partitions) {
    return "Without a leader, so neither read nor written: "
        + Words.named("partition", partitions.stream().sorted().toList())
        + ".";
  }

  private Advice advice(Election election) {
    if (!election.waits()) {
      return new Advice("A leader is being elected.", "Wait a few seconds.");
    }
    return election
        .reason()
        .map(reason -> advice(election, reason))
        .orElseGet(
            () ->
                new Advice(
                    "This release doesn't know the controller's reason.",
                    "Run 'gofka doctor' of the cluster's release."));
  }

  private Advice advice(Election election, WaitReason reason) {
    String awaited = brokers(election.awaited());
    return switch (reason) {
      case REPORTS_DUE ->
          new Advice(
              "The election waits for the logs of " + awaited + " to be opened and reported.",
              "Wait. If that lasts for minutes, look for errors in the output of " + awaited + ".");
      case NO_LOG ->
          new Advice(
              givenUp.isEmpty()
                  ? "No running broker has reported a readable replica."
                  : "No other running broker has reported a readable replica.",
              bringBack(election, withGivenUp(election.awaited())));
      case LAST_COPY ->
          new Advice(
              "The last copy of committed records may be on " + awaited + ".",
              "%s Only if that is impossible, give these records up with %s."
                  .formatted(bringBack(election, election.awaited()), command(election)));
      case CRASH ->
          new Advice(
              "The other replicas may have lost records in a crash, which may still be on "
                  + awaited
                  + ".",
              "%s Otherwise the best available log leads within five minutes, or at once with %s."
                  .formatted(bringBack(election, election.awaited()), command(election)));
      case DIVERGED -> choiceOfLogs(election);
    };
  }

  private Advice choiceOfLogs(Election election) {
    String awaited = brokers(election.awaited());
    List<Election.Replica> others =
        election.replicas().stream()
            .filter(
                it -> it.log() == LogState.READABLE && !election.awaited().contains(it.brokerId()))
            .toList();
    List<Integer> otherIds = others.stream().map(Election.Replica::brokerId).toList();
    if (!others.isEmpty() && others.stream().allMatch(it -> it.lastEpoch() < 0)) {
      return new Advice(
          "Records are left only on "
              + awaited
              + ". They may be the last copy, but may include deleted or uncommitted records.",
          "Serve these records with %s, or set them aside with %s."
              .formatted(command(election, otherIds), command(election)));
    }
    boolean areAwaitedLogsEmpty =
        election.replicas().stream()
            .filter(it -> election.awaited().contains(it.brokerId()))
            .allMatch(it -> it.lastEpoch() < 0);
    Optional<Election.Replica> longest =
        others.stream().max(Comparator.comparingLong(Election.Replica::endOffset));
    if (areAwaitedLogsEmpty && longest.filter(it -> it.lastEpoch() >= 0).isPresent()) {
      return new Advice(
          "All records are deleted on %s, but not on broker %s."
              .formatted(awaited, longest.orElseThrow().brokerId()),
          "Serve the old records again with %s, and check the consumer groups' offsets, because new records may reuse offsets. Or keep the old records deleted with %s."
              .formatted(command(election), command(election, otherIds)));
    }
    return new Advice(
        "The best log and the log of "
            + awaited
            + " have different records at the same offsets, and both may be committed.",
        "Choose a log; the other log's records are set aside. %s shows the logs, and asks."
            .formatted(command(election)));
  }

  private String bringBack(Election election, List<Integer> brokers) {
    Map<Boolean, List<Integer>> silent =
        election.brokersWith(LogState.NOT_REPORTED, brokers).stream()
            .collect(Collectors.partitioningBy(running::contains));
    return Stream.of(
            step("Start %s.", silent.get(false)),
            step(
                "Repair the unreadable replica on %s, and keep its files; the broker has logged the error.",
                election.brokersWith(LogState.UNREADABLE, brokers)),
            step("No report comes from the running %s: check the disk.", silent.get(true)),
            step("Don't give up %s.", election.brokersWith(LogState.READABLE, brokers)))
        .flatMap(step -> step)
        .collect(Collectors.joining(" "));
  }

  private static Stream<String> step(String sentence, List<Integer> brokers) {
    return brokers.isEmpty() ? Stream.empty() : Stream.of(sentence.formatted(brokers(brokers)));
  }

  private String command(Election election) {
    return command(election, election.awaited());
  }

  private String command(Election election, List<Integer> unwanted) {
    List<Integer> without = withGivenUp(unwanted);
    ShellCommand command =
        ShellCommand.of(
            "gofka cluster elect-leaders --without %s",
            without.stream().map(String::valueOf).collect(Collectors.joining(",")));
    return (election.hasAvailableLogOn(without, running)
            ? command.followedBy(
                "--topic %s --partition %s",
                election.partition().topic(), election.partition().partition())
            : command)
        .inQuotes();
  }

  private List<Integer> withGivenUp(List<Integer> brokers) {
    return Stream.concat(givenUp.stream(), brokers.stream()).distinct().sorted().toList();
  }

  private static String brokers(Collection<Integer> ids) {
    return Words.named("broker", ids);
  }
}
